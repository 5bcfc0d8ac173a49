namespace SimGraph.Properties.Consensus.Search;

/// <summary>The size of a cluster, and how often each event may occur in one schedule.</summary>
internal sealed record SearchBounds(int Nodes, int Timeouts, int Writes, int Reads, int Crashes)
{
    /// <summary>Changes of the membership. Only a <see cref="RoundSpace"/> makes them.</summary>
    public int Changes { get; init; }

    /// <summary>Learners that a <see cref="RoundSpace"/> begins with, in addition to the voters.</summary>
    public int Learners { get; init; }

    /// <summary>Changes the disk of a crashed node, to show that the search finds the consequences.</summary>
    public Action<CoreNode>? DamageDisk { get; init; }

    /// <summary>Gets the nodes of each new state of a <see cref="MoveSpace"/>.</summary>
    public Action<IReadOnlyList<CoreNode>>? OnState { get; init; }
}
