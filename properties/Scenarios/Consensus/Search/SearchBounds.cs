namespace SimGraph.Properties.Consensus.Search;

/// <summary>The size of a cluster, and how often each event may occur in one schedule.</summary>
internal sealed record SearchBounds(int Nodes, int Timeouts, int Writes, int Reads, int Crashes)
{
    /// <summary>Changes the disk of a crashed node, to show that the search finds the consequences.</summary>
    public Action<CoreNode>? DamageDisk { get; init; }
}
