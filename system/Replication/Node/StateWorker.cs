// Does everything that needs the state machine, in order: applies committed entries, answers the commands that stood there, and freezes
// states. The event loop calls it in each turn. As long as the state machine answers at once, the work is done within that turn, without a
// switch of tasks. When it has to wait, for a read of the disk or for room in the tree, the loop goes on and the work continues beside it:
// a node must send heartbeats and give votes, however long its state takes (docs/decisions/0022).
//
// Entries that wait here are in the log of the consensus core too, because that is cut only where the state is durable. So the limits of
// the log bound this queue. Inspections are bounded by those who wait for them.
//
// Concurrency model: the loop adds work, runs and settles; one operation at a time touches the state machine. Its owner is the loop, which
// does not end before it.

using System.Runtime.ExceptionServices;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>The work on the state machine of a node. Its members are for the event loop, unless they say otherwise.</summary>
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

    /// <summary>How far it is. For any task.</summary>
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

    /// <summary>True while something waits for the state beside the loop.</summary>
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
    /// Does what waits, or leaves it to the operation that runs. Returns when everything is done, or as soon as something has to wait.
    /// </summary>
    /// <exception cref="Exception">Why the state machine failed, now or since the last call.</exception>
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

    /// <summary>Does everything that waits, however long it takes: afterwards the state machine is the loop's.</summary>
    /// <exception cref="Exception">As <see cref="Run"/>.</exception>
    public async Task SettleAsync(CancellationToken cancellationToken)
    {
        await _running;
        Run(cancellationToken);
        await _running;
        ThrowIfFailed();
    }

    /// <summary>Gives up what waits, and waits until nothing runs.</summary>
    /// <exception cref="Exception">A defect: nobody else may have seen it.</exception>
    public async Task EndAsync()
    {
        while (TryTake(out StateWork given))
        {
            given.Inspection?.Refuse();
        }

        await _running;
        if (_failure is not null && _failure is not OperationCanceledException && !DeviceFailure.Is(_failure))
        {
            ThrowIfFailed();
        }
    }

    /// <summary>The loop has replaced the state.</summary>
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
            // Simulated states are in memory, and would hardly ever be behind the commit index.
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
                    work.Inspection!.LookAtState(_machine);
                }
            }
        }
#pragma warning disable CA1031 // The loop throws it.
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
        var applied = new AppliedState(_machine.Applied, _machine.Digest, _machine.AppliedBytes);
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

    /// <summary>From here on the loop does not watch: the operation wakes it when it ends.</summary>
    private void Detach()
    {
        lock (_gate)
        {
            _isDetached = _isBusy;
        }
    }

    // The loop is woken under the lock, so that it does not look before this operation is over, and nothing is left to do after it.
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
