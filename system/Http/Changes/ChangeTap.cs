using SimGraph.Cluster.Consensus;
using SimGraph.Query;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Http.Changes;

/// <summary>Observes a node and forwards its graph changes to a sink.</summary>
/// <param name="changes">Receives the changes.</param>
/// <param name="inner">An optional observer that also receives every event.</param>
public sealed class ChangeTap(IGraphChangeSink changes, IReplicaObserver? inner = null) : ReplicaTap(inner)
{
    public override void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
    {
        ArgumentNullException.ThrowIfNull(state);
        changes.Replaced(state.AppliedIndex);
        base.Started(hard, last, state);
    }

    public override void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
        ArgumentNullException.ThrowIfNull(entry);
        ArgumentNullException.ThrowIfNull(state);
        if (state.LastChange is { } change)
        {
            changes.Applied(entry.Index, change.Command, change.Outcome);
        }

        base.Applied(entry, state);
    }

    public override void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
    {
        changes.Replaced(position.Index);
        base.SnapshotInstalled(position, state);
    }
}
