using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Base class for an observer that handles some of a node's events, and forwards all of them to another observer.</summary>
/// <param name="inner">The observer to forward to; may be null.</param>
public abstract class ReplicaTap(IReplicaObserver? inner) : IReplicaObserver
{
    public virtual void Started(HardState hard, LogPosition last, ReplicatedStateMachine state) => inner?.Started(hard, last, state);

    public virtual void RoleChanged(ConsensusRole role, ulong term, NodeId? leader) => inner?.RoleChanged(role, term, leader);

    public virtual void MembershipChanged(Membership membership, ulong index) => inner?.MembershipChanged(membership, index);

    public virtual void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries) => inner?.LogPersisted(start, entries);

    public virtual void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement) =>
        inner?.Acknowledged(position, acknowledgement);

    public virtual void Committed(LogEntry entry) => inner?.Committed(entry);

    public virtual void Applied(LogEntry entry, ReplicatedStateMachine state) => inner?.Applied(entry, state);

    public virtual void StateFlushed(LogPosition position) => inner?.StateFlushed(position);

    public virtual void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state) => inner?.SnapshotInstalled(position, state);
}
