namespace SimGraph.Simulation.Linearizability;

/// <summary>A verdict on a history, whose explanation is computed on demand.</summary>
/// <param name="verdict">The verdict.</param>
/// <param name="explain">
/// Explains why the history is not linearizable, as text and optionally as a picture; null if there is nothing to explain.
/// </param>
internal sealed class JudgedHistory(HistoryReport verdict, Func<CheckLimits, bool, (string Text, string? Picture)>? explain = null)
{
    public HistoryReport Verdict { get; } = verdict;

    /// <summary>Returns the verdict, with an explanation if the history is not linearizable.</summary>
    /// <param name="limits">The limits for minimizing the explanation.</param>
    /// <param name="isDrawn">Whether to draw a picture as well.</param>
    public HistoryReport Explain(CheckLimits limits, bool isDrawn)
    {
        if (explain is null)
        {
            return Verdict;
        }

        (string text, string? picture) = explain(limits, isDrawn);
        return Verdict with { Explanation = text, Picture = picture };
    }
}
