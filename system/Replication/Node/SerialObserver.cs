using SimGraph.Cluster.Consensus;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Serializes the calls to an observer, because both the event loop and the state worker call it.</summary>
internal sealed class SerialObserver(IReplicaObserver inner) : IReplicaObserver
{
    private readonly object _gate = new();

    public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
    {
        lock (_gate)
        {
            inner.Started(hard, last, state);
        }
    }

    public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
    {
        lock (_gate)
        {
            inner.RoleChanged(role, term, leader);
        }
    }

    public void MembershipChanged(Membership membership, ulong index)
    {
        lock (_gate)
        {
            inner.MembershipChanged(membership, index);
        }
    }

    public void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries)
    {
        lock (_gate)
        {
            inner.LogPersisted(start, entries);
        }
    }

    public void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement)
    {
        lock (_gate)
        {
            inner.Acknowledged(position, acknowledgement);
        }
    }

    public void Committed(LogEntry entry)
    {
        lock (_gate)
        {
            inner.Committed(entry);
        }
    }

    public void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
        lock (_gate)
        {
            inner.Applied(entry, state);
        }
    }

    public void StateFlushed(LogPosition position)
    {
        lock (_gate)
        {
            inner.StateFlushed(position);
        }
    }

    public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
    {
        lock (_gate)
        {
            inner.SnapshotInstalled(position, state);
        }
    }
}
