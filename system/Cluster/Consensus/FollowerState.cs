namespace SimGraph.Cluster.Consensus;

/// <summary>How a leader sends to one follower.</summary>
internal enum FollowerState
{
    /// <summary>The follower's log is not known to match: one append at a time.</summary>
    Probe = 0,

    /// <summary>The follower's log matches: appends are pipelined up to the window.</summary>
    Replicate = 1,

    /// <summary>The follower needs compacted entries: no appends are sent until the result of the snapshot transfer is known.</summary>
    Snapshot = 2,
}
