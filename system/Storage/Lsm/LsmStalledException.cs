namespace SimGraph.Storage.Lsm;

/// <summary>A write timed out waiting for room. Nothing was changed; the write may be retried.</summary>
public sealed class LsmStalledException(string folder, TimeSpan limit, string reason)
    : LsmException($"the tree in '{folder}' had no room for {limit.TotalSeconds:0.###} s: {reason}. Nothing was changed; try again")
{
    /// <summary>Why the write had to wait.</summary>
    public string Reason { get; } = reason;
}
