using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>A node's status as of the end of its event loop's last turn.</summary>
public sealed record ReplicaStatus
{
    public required NodeId Self { get; init; }

    public ConsensusRole Role { get; init; }

    public ulong Term { get; init; }

    /// <summary>The leader, as far as the node knows.</summary>
    public NodeId? Leader { get; init; }

    /// <summary>The membership in force; null before the node runs.</summary>
    public Membership? Membership { get; init; }

    /// <summary>The last entry that the node knows to be committed.</summary>
    public ulong CommitIndex { get; init; }

    public ulong AppliedIndex { get; init; }

    /// <summary>The log holds the entries after this position; a follower that needs earlier ones gets a snapshot.</summary>
    public LogPosition LogStart { get; init; }

    /// <summary>The end of the log.</summary>
    public LogPosition Last { get; init; }

    /// <summary>
    /// The term whose last entries the node may have lost when a bad tail was cut off its log; 0 for none. Until a leader has repaired the
    /// log, the node's vote counts only if all voters agree.
    /// </summary>
    public ulong UncertainTerm { get; init; }

    /// <summary>The position up to which the state is durable and no longer needs the log.</summary>
    public LogPosition Durable { get; init; }

    /// <summary>Memory used by the log entries, up to <see cref="ReplicaOptions.LogBytesMax"/>.</summary>
    public long LogBytes { get; init; }

    /// <summary>Whether entries have not fitted into the log for several seconds, because the state does not become durable.</summary>
    public bool IsLogFull { get; init; }

    /// <summary>Whether entries or queries have waited for the state for several seconds, without progress.</summary>
    public bool IsStateStalled { get; init; }

    /// <summary>Whether the event loop has waited for the disk for several seconds. The other values are that old.</summary>
    public bool IsDiskStalled { get; init; }

    /// <summary>Whether the node's loop has finished no turn for so long that its leader may have changed.</summary>
    internal bool IsOutdated { get; init; }

    /// <summary>Whether it has applied nothing for seconds, while it knew of a newer entry or could not answer its leader.</summary>
    internal bool IsLeftBehind { get; init; }

    /// <summary>Whether the node has a reason to apply no further entries, although the cluster may commit some.</summary>
    internal bool IsStuck => Leader is null || IsOutdated || IsLeftBehind;

    /// <summary>Events queued for the loop.</summary>
    public int QueuedEvents { get; init; }

    /// <summary>Commands and queries of clients that wait for their outcome.</summary>
    public int WaitingRequests { get; init; }

    /// <summary>Bytes queued for sending to peers.</summary>
    public long QueuedBytes { get; init; }

    /// <summary>Why another node refuses connections from this one; null if none does.</summary>
    public string? Refusal { get; init; }

    /// <summary>While the log is empty: a node that belongs to a cluster, so that this one creates none. Otherwise null.</summary>
    internal NodeId? ExistingMember { get; init; }

    /// <summary>The lag of every other voter and learner, sorted by id; empty unless this node leads.</summary>
    public IReadOnlyList<FollowerLag> Followers { get; init; } = [];
}
