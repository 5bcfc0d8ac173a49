namespace SimGraph.Properties.Cluster.Plan;

/// <summary>The size of a run's commands, and how many of them a node holds in memory.</summary>
/// <param name="LargePercent">The share of the writes to registers that are large.</param>
/// <param name="LargeBytes">The maximum size of a large write. The minimum is half of it.</param>
/// <param name="LogCommands">How many of the largest commands a node's log holds in memory; 0 keeps the default limit.</param>
public sealed record SizePlan(int LargePercent, int LargeBytes, int LogCommands)
{
    /// <summary>An allowance for the parts of a command other than its payload.</summary>
    private const int HeadBytes = 8 * 1024;

    /// <summary>The largest request that a node accepts.</summary>
    public int RequestBytesMax => LargeBytes + HeadBytes;

    public long LogBytesMax => (long)LogCommands * RequestBytesMax;
}
