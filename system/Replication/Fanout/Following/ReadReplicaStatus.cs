using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>The status of a read replica.</summary>
public sealed record ReadReplicaStatus
{
    /// <summary>The last applied entry.</summary>
    public LogPosition Applied { get; init; }

    /// <summary>The UID of the cluster that the copy is from; the default value if it has none.</summary>
    public ClusterUid Cluster { get; init; }

    /// <summary>The highest index that the replica knows to exist.</summary>
    public ulong Known { get; init; }

    /// <summary>The ROUTER address of the member being followed.</summary>
    public NetworkAddress Source { get; init; }

    /// <summary>That member's assessment of the replica; None until it has answered.</summary>
    public ReplicaHealth Health { get; init; }

    /// <summary>Whether that member has answered its last report without knowing a leader, so that it may lack entries.</summary>
    public bool SourceLacksLeader { get; init; }

    /// <summary>Why the last member that was tried cannot be followed; null once a member is followed.</summary>
    public string? Obstacle { get; init; }

    /// <summary>
    /// Why the copy does not belong to the history of the last member that was checked, and what to do about it; null if it does.
    /// </summary>
    public string? Conflict { get; init; }

    /// <summary>How often the replica switched to another member.</summary>
    public long SourceChanges { get; init; }

    /// <summary>Number of gaps detected.</summary>
    public long Gaps { get; init; }

    /// <summary>Number of duplicate entries skipped.</summary>
    public long Repeated { get; init; }

    /// <summary>Number of payloads that violated the wire format.</summary>
    public long Malformed { get; init; }
}
