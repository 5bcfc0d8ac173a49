using SimGraph.Storage.Log;

namespace SimGraph.Cluster.Consensus;

/// <summary>The state that a node recovered from disk, from which the core restarts. Empty for a node that has never run.</summary>
public sealed record ConsensusState
{
    public HardState Hard { get; init; }

    /// <summary>The log starts after this position; (0, 0) if it was never compacted.</summary>
    public LogPosition Start { get; init; }

    /// <summary>The last entry that is in the recovered state machine: not before <see cref="Start"/>, and held by the log.</summary>
    public LogPosition Applied { get; init; }

    /// <summary>
    /// The membership as of <see cref="Applied"/>; null if none was ever applied, in which case the one in the options is used.
    /// </summary>
    public Membership? Membership { get; init; }

    /// <summary>The contiguous entries after <see cref="Start"/>.</summary>
    public IReadOnlyList<LogEntry> Entries { get; init; } = [];

    /// <summary>What the log may have lost with a bad tail.</summary>
    public TailCut Cut { get; init; }
}
