namespace SimGraph.RealCluster.Faults;

/// <summary>The additional fault that accompanies the kill of a leader.</summary>
internal enum DisturbanceKind
{
    None,

    /// <summary>Sends SIGSTOP to a follower, and SIGCONT later.</summary>
    PauseFollower,

    /// <summary>Sends SIGSTOP to the leader, and SIGCONT later. If another node takes over meanwhile, the kill hits that node.</summary>
    PauseLeader,

    /// <summary>Kills a follower with kill -9, if a majority remains.</summary>
    KillFollower,

    /// <summary>Blocks traffic between two nodes in one direction only.</summary>
    OneWayCut,

    /// <summary>Blocks all traffic from peers to the leader, or from the leader to peers. Clients still reach the leader.</summary>
    OneWayIsolation,

    /// <summary>Partitions the leader from its peers. Clients still reach all nodes.</summary>
    Isolation,

    /// <summary>Delays all traffic between a node and its peers.</summary>
    Delays,

    /// <summary>Throttles a node's links.</summary>
    Clog,

    /// <summary>All connections of a node are reset.</summary>
    Resets,

    /// <summary>Holds back the leader's responses to clients.</summary>
    SilenceToClients,
}
