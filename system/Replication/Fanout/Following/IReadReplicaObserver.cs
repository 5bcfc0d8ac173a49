using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>
/// Observes the entries that a read replica applies. Called on its loop, synchronously and in order; must not block. An exception stops the
/// replica.
/// </summary>
public interface IReadReplicaObserver
{
    /// <summary>The state was recovered; later entries follow.</summary>
    void Started(ReplicatedStateMachine state);

    void Applied(LogEntry entry, ReplicatedStateMachine state);

    /// <summary>The state was replaced by a member's.</summary>
    void StateInstalled(LogPosition position, ReplicatedStateMachine state);
}
