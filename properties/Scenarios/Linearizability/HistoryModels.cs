using SimGraph.Properties.Linearizability.Formats;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Explanations;
using SimGraph.Simulation.Linearizability.Explanations.Picture;
using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Properties.Linearizability;

/// <summary>The kinds of histories that can be checked (docs/histories.md).</summary>
internal static class HistoryModels
{
    private const string Unit = "line";

    public static IReadOnlyList<HistoryModel> All { get; } =
    [
        new(
            "register",
            "registers with read, write and compare-and-set, as Jepsen writes them",
            Judge(new RegisterModel(), JepsenRegisterReader.Read)),
        new("kv", "keys with get, put and append, as Jepsen writes them", Judge(new KeyValueModel(), KeyValueReader.Read)),
        new("graph", "nodes, number properties and links, as the simulator writes it", Judge(new GraphModel(), GraphHistoryReader.Read)),
    ];

    private static Func<string, IEnumerable<string>, CheckLimits, JudgedHistory> Judge<TState, TAction>(
        ISequentialModel<TState, TAction> model, Func<IEnumerable<string>, IReadOnlyList<Operation<TAction>>> read)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
        => (title, lines, limits) =>
        {
            HistoryVerdict<TState, TAction> verdict = new HistoryChecker<TState, TAction>(model, limits).Judge(read(lines));
            var report = new HistoryReport(
                verdict.Verdict, verdict.Operations, verdict.Partitions.Count, verdict.States, Explanation: null, Picture: null);
            return verdict.Broken is null
                ? new JudgedHistory(report)
                : new JudgedHistory(report, (newLimits, isDrawn) => Explain(model, verdict, newLimits, isDrawn ? title : null));
        };

    private static (string Text, string? Picture) Explain<TState, TAction>(
        ISequentialModel<TState, TAction> model, HistoryVerdict<TState, TAction> verdict, CheckLimits limits, string? title)
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        Explanation<TState, TAction> explanation = new HistoryChecker<TState, TAction>(model, limits).Explain(verdict)
            .Broken!.Explanation!;
        string text = ExplanationText.Write(explanation, model, Unit);
        return (text, title is null ? null : HistoryPicture.Draw(explanation, model, title, text, Unit));
    }
}
