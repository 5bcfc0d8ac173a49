using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Passes the entries that a node applies to the publisher.</summary>
internal sealed class AppliedTap(PublishFeed feed, IReplicaObserver? inner) : ReplicaTap(inner)
{
    public override void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
    {
        feed.JumpTo(state.Applied, state.Digest);
        base.Started(hard, last, state);
    }

    public override void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
        feed.Add(entry, state.Digest);
        base.Applied(entry, state);
    }

    public override void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
    {
        feed.JumpTo(position, state.Digest);
        base.SnapshotInstalled(position, state);
    }
}
