namespace SimGraph.Properties.Cluster.Plan;

/// <summary>How large the commands of a run are, beside what the nodes hold of them in memory.</summary>
/// <param name="LargePercent">Share of the writes to registers that are large.</param>
/// <param name="LargeBytes">The largest of them; half of it the smallest.</param>
/// <param name="LogCommands">How many of the largest the log of a node holds in memory; 0 for as many as is usual.</param>
public sealed record SizePlan(int LargePercent, int LargeBytes, int LogCommands)
{
    /// <summary>What a command has besides its load.</summary>
    private const int HeadBytes = 8 * 1024;

    /// <summary>The largest request that a node takes.</summary>
    public int RequestBytesMax => LargeBytes + HeadBytes;

    /// <summary>Bytes of the log that a node holds in memory.</summary>
    public long LogBytesMax => (long)LogCommands * RequestBytesMax;
}
