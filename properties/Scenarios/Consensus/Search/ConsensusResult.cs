namespace SimGraph.Properties.Consensus.Search;

/// <summary>The result of an exhaustive state search.</summary>
/// <param name="States">Distinct states.</param>
/// <param name="Depth">All schedules with this many moves were checked; in a search of rounds, the longest one.</param>
/// <param name="IsComplete">Whether every state has been visited.</param>
/// <param name="HasCommitted">Whether an entry is committed in any state. Otherwise the checks prove little.</param>
internal sealed record ConsensusResult(int States, int Depth, bool IsComplete, bool HasCommitted)
{
    /// <summary>The message of the check that failed; null if none did.</summary>
    public string? Violation { get; init; }

    /// <summary>A schedule that shows the violation, as commands of the data-driven tests.</summary>
    public IReadOnlyList<string> Script { get; init; } = [];
}
