using SimGraph.Simulation.Linearizability.Explanations;
using SimGraph.Simulation.Linearizability.Explanations.Picture;

namespace SimGraph.Simulation.Linearizability;

/// <summary>A verdict on a history, whose explanation is computed on demand.</summary>
/// <param name="verdict">The verdict.</param>
/// <param name="explain">
/// Explains why the history is not linearizable, as text and optionally as a picture; null if there is nothing to explain.
/// </param>
internal sealed class JudgedHistory(
    HistoryReport verdict, Func<JudgeLimits, bool, (string Text, ConflictCore Core, string? Picture)>? explain = null)
{
    private const string Unit = "line";

    public HistoryReport Verdict { get; } = verdict;

    /// <summary>Checks operations whose times are line numbers.</summary>
    /// <param name="model">The sequential specification.</param>
    /// <param name="operations">The history.</param>
    /// <param name="title">The source of the history, shown in pictures.</param>
    /// <param name="limits">The limits of the check.</param>
    /// <param name="legend">Returns text about the clients of an explanation, which is appended to it.</param>
    public static JudgedHistory Of<TState, TAction>(
        ISequentialModel<TState, TAction> model, IReadOnlyList<Operation<TAction>> operations, string title, JudgeLimits limits,
        Func<IEnumerable<int>, string>? legend = null)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        HistoryVerdict<TState, TAction> found = new HistoryChecker<TState, TAction>(model, limits).Judge(operations);
        var report = new HistoryReport(found.Verdict, found.Operations, found.Partitions.Count, found.States, null, null);
        return found.Broken is null ? new JudgedHistory(report) : new JudgedHistory(report, (newLimits, isDrawn) =>
        {
            Explanation<TState, TAction> why = new HistoryChecker<TState, TAction>(model, newLimits).Explain(found).Broken!.Explanation!;
            string text = ExplanationText.Write(why, model, Unit) + legend?.Invoke(why.Core.Select(static one => one.Client));
            return (text, ExplanationText.CoreOf(why, model), isDrawn ? HistoryPicture.Draw(why, model, title, text, Unit) : null);
        });
    }

    /// <summary>Returns the same explanation with another report.</summary>
    public JudgedHistory With(HistoryReport report) => new(report, explain);

    /// <summary>Returns the verdict, with an explanation if the history is not linearizable.</summary>
    /// <param name="limits">The limits for minimizing the explanation.</param>
    /// <param name="isDrawn">Whether to draw a picture as well.</param>
    public HistoryReport Explain(JudgeLimits limits, bool isDrawn)
    {
        if (explain is null)
        {
            return Verdict;
        }

        (string text, ConflictCore core, string? picture) = explain(limits, isDrawn);
        return Verdict with { Explanation = text, Picture = picture, Core = core };
    }
}
