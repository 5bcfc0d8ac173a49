// Does all work on the state machine, in order: applies committed entries, answers their commands, and freezes states. The event loop calls
// it in each turn. While the state machine completes synchronously, the work is done within that turn, without a task switch. When it has
// to wait, for a disk read or for room in the tree, the work continues concurrently with the loop, because a node must send heartbeats and
// grant votes however slow its state is. Installing a received state waits until this worker and all queries have ended.
//
// Queued entries are also in the log of the consensus core, which is compacted only up to the durable state, so the log's limits bound this
// queue. Inspections are bounded by the number of callers that await them.
//
// Concurrency model: the loop calls Add, Run and SettleAsync; one operation at a time accesses the state machine. The loop owns that
// operation and does not end before it.

using System.Runtime.ExceptionServices;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Runs the work on a node's state machine. Called only by the event loop, unless noted otherwise.</summary>
internal sealed class StateWorker
{
    private readonly object _gate = new();
    private readonly ReplicaParts _parts;
    private readonly ReplicatedStateMachine _machine;
    private readonly ReplicaInbox _inbox;
    private readonly IReplicaObserver? _observer;
    private readonly PendingWrites _writes;
    private readonly Queue<StateWork> _waiting = new();
    private AppliedState _applied;
    private Task _running = Task.CompletedTask;
    private Exception? _failure;
    private bool _isBusy;
    private bool _isDetached;
    private ulong _wakeAt = ulong.MaxValue;

    public StateWorker(ReplicaParts parts, PendingWrites writes)
    {
        _parts = parts;
        _machine = parts.Machine;
        _inbox = parts.Inbox;
        _observer = parts.Observer;
        _writes = writes;
        Publish();
    }

    /// <summary>The progress of the state machine. Readable from any task.</summary>
    public AppliedState Applied
    {
        get
        {
            lock (_gate)
            {
                return _applied;
            }
        }
    }

    /// <summary>True while an operation on the state runs concurrently with the loop.</summary>
    public bool IsBusy
    {
        get
        {
            lock (_gate)
            {
                return _isBusy;
            }
        }
    }

    /// <summary>Adds committed entries, which follow those that were added before.</summary>
    public void Add(IReadOnlyList<LogEntry> committed)
    {
        if (committed.Count == 0)
        {
            return;
        }

        lock (_gate)
        {
            for (int i = 0; i < committed.Count; i++)
            {
                _waiting.Enqueue(new StateWork(committed[i], null));
            }
        }
    }

    /// <summary>Adds other work, to be done after everything that was added before.</summary>
    public void Add(in StateWork work)
    {
        lock (_gate)
        {
            _waiting.Enqueue(work);
        }
    }

    /// <summary>
    /// Does the queued work, or leaves it to the running operation. Returns when all of it is done, or as soon as it has to wait.
    /// </summary>
    /// <exception cref="Exception">The state machine failed, now or since the last call.</exception>
    public void Run(CancellationToken cancellationToken)
    {
        if (TryBegin())
        {
            Task work = WorkAsync(cancellationToken);
            if (!work.IsCompleted)
            {
                _running = work;
                Detach();
            }

            ThrowIfFailed();
        }
    }

    /// <summary>Completes all queued work, however long it takes. The loop then has exclusive access to the state machine.</summary>
    /// <exception cref="Exception">The same failures as in <see cref="Run"/>.</exception>
    public async Task SettleAsync(CancellationToken cancellationToken)
    {
        await _running;
        Run(cancellationToken);
        await _running;
        ThrowIfFailed();
    }

    /// <summary>Drops the queued work, and waits for the running operation.</summary>
    /// <exception cref="Exception">A bug, rethrown because it may not have been reported elsewhere.</exception>
    public async Task EndAsync()
    {
        while (TryTake(out StateWork dropped))
        {
            dropped.Inspection?.Refuse();
        }

        await _running;
        if (_failure is not null && _failure is not OperationCanceledException && !DeviceFailure.Is(_failure))
        {
            ThrowIfFailed();
        }
    }

    /// <summary>Called after the loop has replaced the state.</summary>
    public void Replaced() => Publish();

    /// <summary>Whether this entry is applied. If not, the loop is woken when it is.</summary>
    public bool HasApplied(ulong index)
    {
        lock (_gate)
        {
            bool isApplied = index <= _applied.Position.Index;
            _wakeAt = isApplied ? _wakeAt : Math.Min(_wakeAt, index);
            return isApplied;
        }
    }

    private bool TryBegin()
    {
        lock (_gate)
        {
            ThrowIfFailed();
            if (_isBusy || _waiting.Count == 0)
            {
                return false;
            }

            _isBusy = true;
            _isDetached = false;
            return true;
        }
    }

    private void ThrowIfFailed()
    {
        if (Volatile.Read(ref _failure) is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    private async Task WorkAsync(CancellationToken cancellationToken)
    {
        try
        {
            // Simulated states are in memory, and would otherwise hardly ever lag the commit index.
            if (_parts.Probes.Buggify("repl.slow-state"))
            {
                await _parts.Clock.DelayAsync(_parts.Options.HeartbeatInterval, cancellationToken);
            }

            while (TryTake(out StateWork work))
            {
                if (work.Entry is { } entry)
                {
                    await ApplyAsync(entry, cancellationToken);
                }
                else
                {
                    work.Inspection!.InspectState(_machine);
                }
            }
        }
#pragma warning disable CA1031 // Rethrown on the event loop.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            Volatile.Write(ref _failure, exception);
        }

        End();
    }

    private async ValueTask ApplyAsync(LogEntry entry, CancellationToken cancellationToken)
    {
        ReadOnlyMemory<byte> result = await _machine.ApplyAsync(entry, cancellationToken);
        _observer?.Applied(entry, _machine);
        Publish();
        _writes.OnApplied(entry, result);
    }

    private bool TryTake(out StateWork work)
    {
        lock (_gate)
        {
            return _waiting.TryDequeue(out work);
        }
    }

    private void Publish()
    {
        var applied = new AppliedState(_machine.Applied, _machine.Digest, _machine.AppliedBytes)
        {
            UnfinishedIndex = _machine.Graph.UnfinishedIndex,
        };
        bool isAwaited;
        lock (_gate)
        {
            _applied = applied;
            isAwaited = _isDetached && applied.Position.Index >= _wakeAt;
            _wakeAt = applied.Position.Index >= _wakeAt ? ulong.MaxValue : _wakeAt;
        }

        if (isAwaited)
        {
            _inbox.Wake();
        }
    }

    /// <summary>The loop stops tracking the operation, which must now wake the loop when it ends.</summary>
    private void Detach()
    {
        lock (_gate)
        {
            _isDetached = _isBusy;
        }
    }

    // Wake the loop under the lock, so that it cannot check the state before this operation has ended, and nothing runs after the unlock.
    private void End()
    {
        lock (_gate)
        {
            _isBusy = false;
            if (_isDetached)
            {
                _inbox.Wake();
            }
        }
    }
}
