// The state of a read replica and its operations: applying entries in order, each once; installing a complete state; and flushing
// periodically on a separate task.

using Microsoft.Extensions.Logging;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Applies entries and received states to the state machine. Owned by the loop.</summary>
internal sealed class FollowStore(
    ReplicatedStateMachine machine, ReadReplicaOptions options, TaskScope scope, IReadReplicaObserver? observer, ILogger logger)
{
    private ScopedTask? _flushing;
    private ulong _flushedAt = machine.AppliedIndex;

    public ReplicatedStateMachine Machine => machine;

    public ulong Next => machine.AppliedIndex + 1;

    /// <summary>Applies the next entry.</summary>
    public async Task ApplyAsync(LogEntry entry, CancellationToken cancellationToken)
    {
        await machine.ApplyAsync(entry, cancellationToken);
        observer?.Applied(entry, machine);
        FlushIfDue();
    }

    /// <summary>
    /// Replaces the current state with a received one. Discards it and returns false if the current state has caught up meanwhile.
    /// </summary>
    public async Task<bool> InstallAsync(StagedState staged, CancellationToken cancellationToken)
    {
        if (staged.Position.Index <= machine.AppliedIndex)
        {
            await staged.AbandonAsync();
            return false;
        }

        if (_flushing is { } flushing)
        {
            await flushing.Completion;
        }

        await machine.InstallAsync(staged, cancellationToken);
        _flushedAt = machine.AppliedIndex;
        FanoutLog.StateInstalled(logger, options.Name, machine.AppliedIndex, staged.Length);
        observer?.StateInstalled(staged.Position, machine);
        return true;
    }

    private void FlushIfDue()
    {
        if (machine.AppliedIndex >= _flushedAt + (ulong)options.FlushEntries && _flushing is null or { Completion.IsCompleted: true })
        {
            _flushedAt = machine.AppliedIndex;
            _flushing = scope.Run("flush", FlushAsync);
        }
    }

    private async Task FlushAsync(CancellationToken cancellationToken)
    {
        try
        {
            await machine.FlushAsync(cancellationToken);
        }
        catch (LsmException exception)
        {
            FanoutLog.StateNotFlushed(logger, options.Name, exception);
        }
    }
}
