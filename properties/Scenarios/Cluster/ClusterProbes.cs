namespace SimGraph.Properties.Cluster;

/// <summary>The probes that a campaign of cluster runs with faults must hit. Otherwise it tests too little.</summary>
internal static class ClusterProbes
{
    /// <summary>A node's stop timed out.</summary>
    public const string LateStop = "cluster.stop-late";

    /// <summary>A client sent a command near the largest size.</summary>
    public const string LargeCommand = "cluster.large-command";

    /// <summary>A node was started twice, and the second process was refused.</summary>
    public const string StartedTwice = "cluster.started-twice";

    /// <summary>The disk of a running node has begun to fail every flush.</summary>
    public const string DeviceFailed = "cluster.device-failed";

    /// <summary>Name lookups failed in a run that connects by name.</summary>
    public const string NamesFailed = "cluster.names-failed";

    /// <summary>In this run, disposing a connection during a read resets it.</summary>
    public const string PendingReadResets = "cluster.pending-read-resets";

    /// <summary>In this run, some connections deliver none of their client's data.</summary>
    public const string MuteConnections = "cluster.mute-connections";

    /// <summary>In this run, a sender without acknowledgements times out as late as on Linux.</summary>
    public const string LateGiveUp = "cluster.late-give-up";

    /// <summary>The machine of a running node was suspended.</summary>
    public const string Suspended = "cluster.machine-suspended";

    /// <summary>Every client completed operations while a minority of the voters stayed faulty.</summary>
    public const string ServedByMajority = "cluster.served-by-majority";

    /// <summary>A member has caught up after it was absent during changes.</summary>
    public const string AbsentReturned = "cluster.absent-member-returned";

    /// <summary>A member's new address was committed.</summary>
    public const string MemberMoved = "cluster.member-moved";

    /// <summary>The cluster refused a change that would lose the quorum.</summary>
    public const string MistakeRefused = "cluster.mistake-refused";

    public static IReadOnlyList<string> Required { get; } =
    [
        ServedByMajority,
        Workloads.Damage.FileDamage.DamagedProbe,
        Workloads.Damage.FileDamage.DeletedProbe,
        Workloads.Damage.FolderRollback.NoticedProbe,
        "raft.term-begun-after-cut",
        Checkers.MajorityProgress.CaughtUpWithoutWrites,
        Checkers.MajorityProgress.CaughtUpDuringWrites,
        AbsentReturned,
        MemberMoved,
        MistakeRefused,
        LateStop,
        LargeCommand,
        Suspended,
        StartedTwice,
        DeviceFailed,
        NamesFailed,
        PendingReadResets,
        MuteConnections,
        LateGiveUp,
        "client.concurrent-requests",
        "client.connection-retired",
        "client.followed-leader-hint",
        "client.found-members",
        "client.retried-write",
        "graph.cascade-delete",
        "raft.append-cut-log-full",
        "raft.append-rejected",
        "raft.appends-pipelined",
        "raft.campaign-at-request",
        "raft.election-timed-out-split-vote",
        "raft.handover-begun",
        "raft.leader-elected",
        "raft.leader-removed-itself",
        "raft.leader-stepped-down-without-quorum",
        "raft.lease-expired",
        "raft.pre-vote-rejected",
        "raft.proposal-refused-log-full",
        "raft.snapshot-installed",
        "raft.snapshot-needed",
        "raft.stale-term-message",
        "raft.suffix-truncated",
        "raft.transfer-begun",
        "raft.vote-request-ignored",
        "raft.yielded-to-priority",
        "repl.accepted-before-replicated",
        "repl.acknowledged-by-all",
        "repl.client-connection-retired",
        "repl.cut-crowded-log",
        "repl.duplicate-connection-replaced",
        "repl.log-kept-for-follower",
        "repl.not-acknowledged-by-all",
        "repl.outbox-full",
        "repl.peer-connection-retired",
        "repl.peer-found-by-discovery",
        "repl.peer-retired",
        "repl.reconnected",
        "repl.snapshot-installed",
        "repl.snapshot-resumed",
        "repl.snapshot-sent",
        "session.duplicate-request",
        "wal.poisoned",
        "wal.segment-deleted",
        "wal.segment-rolled",
        "wal.tail-cut",
    ];

    /// <summary>The probes that nodes hit, as opposed to clients or the scenario.</summary>
    public static IReadOnlyList<string> OfNodes { get; } =
        [.. Required.Where(static name => name.Split('.')[0] is not ("cluster" or "client"))];
}
