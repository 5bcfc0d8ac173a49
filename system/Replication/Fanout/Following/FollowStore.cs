// The state of a read replica and its operations: applying entries in order, each once; installing a complete state; and flushing
// periodically on a separate task. A replica has no log, so a restart loses what is not flushed, and with the whole copy it would forget
// which cluster it follows.

using Microsoft.Extensions.Logging;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Applies entries and received states to the state machine. Owned by the loop.</summary>
internal sealed class FollowStore(
    ReplicatedStateMachine machine, ReadReplicaOptions options, TaskScope scope, IReadReplicaObserver? observer, ILogger logger)
{
    private static readonly TimeSpan FlushInterval = TimeSpan.FromSeconds(10);

    private ScopedTask? _flushing;
    private TimeSpan _nextTimedFlush;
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

    /// <summary>Makes new entries durable, however few they are. The first ones do not wait.</summary>
    public void Tick(TimeSpan now)
    {
        if (now >= _nextTimedFlush && machine.AppliedIndex > machine.DurableIndex)
        {
            _nextTimedFlush = now + FlushInterval;
            BeginFlush();
        }
    }

    /// <summary>Makes the state durable after the loop has ended, if the disk allows it in time.</summary>
    public async Task FlushLastAsync(TimeProvider clock)
    {
        using var deadline = Deadline.After(clock, options.StopLimit, Uninterrupted.Token);
        try
        {
            await FlushAsync(deadline.Token);
        }
        catch (OperationCanceledException exception) when (deadline.Expired)
        {
            FanoutLog.StateNotFlushed(logger, options.Name, exception);
        }
    }

    private void FlushIfDue()
    {
        if (machine.AppliedIndex >= _flushedAt + (ulong)options.FlushEntries)
        {
            BeginFlush();
        }
    }

    private void BeginFlush()
    {
        if (_flushing is null or { Completion.IsCompleted: true })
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
