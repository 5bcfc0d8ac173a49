using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Http.Changes;

/// <summary>The observer to give to a read replica, so that its changes are told.</summary>
/// <param name="changes">Is told of them.</param>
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
