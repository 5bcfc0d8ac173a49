namespace SimGraph.Replication.Peers;

/// <summary>A boundary between two chunks of a snapshot.</summary>
/// <param name="Length">Total size of the chunks before the boundary.</param>
/// <param name="Hash">Hash of those chunks.</param>
/// <param name="Next">The first key after the boundary; null if there is none.</param>
internal sealed record SnapshotMark(long Length, ulong Hash, byte[]? Next)
{
    /// <summary>Before the first chunk.</summary>
    public static SnapshotMark Beginning { get; } = new(0, 0, []);
}
