using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Remembers the state of a node or a read replica, for the checks after its stop.</summary>
internal sealed class ObservedState : IReplicaObserver, IReadReplicaObserver
{
    public ReplicatedStateMachine? Machine { get; private set; }

    public ulong CommittedIndex { get; private set; }

    public bool HasUnappliedEntries => CommittedIndex > Machine?.AppliedIndex;

    public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state) => Machine = state;

    public void Started(ReplicatedStateMachine state) => Machine = state;

    public void Committed(LogEntry entry) => CommittedIndex = entry.Index;

    public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
    {
    }

    public void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
    }

    public void StateFlushed(LogPosition position)
    {
    }

    public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
    {
    }

    public void StateInstalled(LogPosition position, ReplicatedStateMachine state)
    {
    }
}
