using SimGraph.Cluster.Discovery;

namespace SimGraph.Replication.Discovery;

/// <summary>Receives the member events of discovery.</summary>
public interface IDiscoveryObserver
{
    /// <summary>
    /// Called by one task, one event at a time, in the order of the changes, and never after a stop has returned. Must return quickly; it
    /// may query the service, but must not wait for it to stop. An exception ends the callbacks and is reported as a failure of their task.
    /// </summary>
    void Changed(MemberEvent change);
}
