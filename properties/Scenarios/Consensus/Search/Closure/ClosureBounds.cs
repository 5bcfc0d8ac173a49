namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>The bounds of a <see cref="ClosureSearch"/>. Losses, copies, timeouts and crashes have none.</summary>
/// <param name="Terms">The highest term of any node.</param>
/// <param name="Entries">The length of the longest log, including the entry with which each leader begins.</param>
internal sealed record ClosureBounds(int Terms, int Entries)
{
    public const int Nodes = 3;

    /// <summary>One read is not enough to find a leader that confirms a read with the responses for an earlier one.</summary>
    public const int Reads = 2;

    /// <summary>Whether each leader may accept <see cref="Reads"/> reads in its term.</summary>
    public bool HasReads { get; init; }

    /// <summary>Whether nodes may compact their logs, so that leaders send snapshots.</summary>
    public bool HasSnapshots { get; init; }

    /// <summary>Whether a node writes after each input, and sends only then. That omits real steps, but reaches larger bounds.</summary>
    public bool HasSingleInputs { get; init; }

    /// <summary>Changes the disk of a crashed node, to show that the search finds the consequences.</summary>
    public Action<CoreNode>? DamageDisk { get; init; }
}
