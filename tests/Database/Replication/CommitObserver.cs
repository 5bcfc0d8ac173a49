using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Tests.Replication;

/// <summary>Lets a test wait until a node has committed entries or flushed its state.</summary>
internal sealed class CommitObserver : IReplicaObserver
{
    private readonly TaskCompletionSource _flushed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _reached = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ulong _awaited = ulong.MaxValue;
    private ulong _committed;

    public Task Flushed => _flushed.Task;

    /// <summary>Completes when this many more entries are committed.</summary>
    public Task WhenCommittedAsync(ulong more)
    {
        Volatile.Write(ref _awaited, Volatile.Read(ref _committed) + more);
        return _reached.Task;
    }

    public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
    {
    }

    public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
    {
    }

    public void Committed(LogEntry entry)
    {
        Volatile.Write(ref _committed, entry.Index);
        if (entry.Index >= Volatile.Read(ref _awaited))
        {
            _reached.TrySetResult();
        }
    }

    public void Applied(LogEntry entry, ReplicatedStateMachine state)
    {
    }

    public void StateFlushed(LogPosition position) => _flushed.TrySetResult();

    public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state)
    {
    }
}
