namespace SimGraph.Simulation.Linearizability;

/// <summary>A verdict on a history, before anybody asked for the reason.</summary>
/// <param name="verdict">The verdict.</param>
/// <param name="explain">Finds out why the history is not linearizable, in words and, if wanted, as a picture; null if there is nothing
/// to explain.</param>
internal sealed class JudgedHistory(HistoryReport verdict, Func<CheckLimits, bool, (string Text, string? Picture)>? explain = null)
{
    /// <summary>The verdict, without an explanation.</summary>
    public HistoryReport Verdict { get; } = verdict;

    /// <summary>The verdict with an explanation if it is not linearizable.</summary>
    /// <param name="limits">When to end the search for a small one.</param>
    /// <param name="isDrawn">True if a picture is wanted, too.</param>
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
