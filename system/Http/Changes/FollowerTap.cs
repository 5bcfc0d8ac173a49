using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Http.Changes;

/// <summary>Observes a read replica and forwards its graph changes to a sink.</summary>
/// <param name="changes">Receives the changes.</param>
public sealed class FollowerTap(IGraphChangeSink changes) : IReadReplicaObserver
{
    public void Started(ReplicatedStateMachine state)
    {
        ArgumentNullException.ThrowIfNull(state);
        changes.Replaced(state.AppliedIndex);
    }

    public void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
        ArgumentNullException.ThrowIfNull(entry);
        ArgumentNullException.ThrowIfNull(state);
        if (state.LastChange is { } change)
        {
            changes.Applied(entry.Index, change.Command, change.Outcome);
        }
    }

    public void StateInstalled(LogPosition position, ReplicatedStateMachine state) => changes.Replaced(position.Index);
}
