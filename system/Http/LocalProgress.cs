using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Node;

namespace SimGraph.Http;

/// <summary>The replication progress of this node or read replica.</summary>
/// <param name="Applied">Index of the last applied entry; 0 while there is no state.</param>
/// <param name="Reason">Why there is no state, if there is none.</param>
/// <param name="KnowsLeader">Whether this is a node that is in contact with a leader.</param>
/// <param name="IsRefused">Whether the cluster refuses this node, so that waiting for a state is pointless.</param>
internal readonly record struct LocalProgress(ulong Applied, string Reason = "", bool KnowsLeader = false, bool IsRefused = false)
{
    /// <summary>Whether this is a read replica that new entries do not reach.</summary>
    public bool IsCutOff { get; init; }

    public static LocalProgress Of(ReplicaStatus status) => status switch
    {
        { AppliedIndex: > 0 } => new(status.AppliedIndex),
        { Leader: not null } => new(0, "this node has not received the state from the leader yet", KnowsLeader: true),
        { Refusal: { } refusal } => new(0, $"this node has no state, and the cluster refuses it: {refusal}", IsRefused: true),
        _ => new(0, "this node has applied nothing yet, and knows no leader: it has no contact with a quorum of its cluster"),
    };

    public static LocalProgress Of(ReadReplicaStatus status) => status switch
    {
        { Applied.Index: > 0 } => new(status.Applied.Index)
        {
            IsCutOff = status.SourceLacksLeader || status.Health is ReplicaHealth.None or ReplicaHealth.Unhealthy,
        },
        { Obstacle: { } obstacle } => new(0, $"this read replica has no copy of the state: {obstacle}"),
        _ => new(0, "this read replica has not received a copy of the state from a member yet"),
    };
}
