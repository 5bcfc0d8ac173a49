using SimGraph.Replication.Node;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>Something that runs beside the node in one process of a member, such as a publisher or an HTTP service.</summary>
internal abstract class MemberComponent
{
    /// <summary>Returns an observer of the node that forwards every event to the given one.</summary>
    public abstract IReplicaObserver Tap(IReplicaObserver inner);

    /// <summary>Called before the node starts.</summary>
    public virtual Task OpenAsync(ReplicaNode node, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Called after the node has started.</summary>
    public virtual Task StartAsync(ReplicaNode node, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Stops serving, usually before the node stops. It may be called in any state, repeatedly and concurrently.</summary>
    public abstract Task StopAsync();

    /// <summary>Releases the rest after the node has stopped. It is called again if it times out.</summary>
    public virtual Task CloseAsync() => Task.CompletedTask;
}
