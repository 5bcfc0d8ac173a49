// Concurrency model: one monitor guards the queue of waiters. The lock passes directly from holder to waiter without becoming free, so no
// caller can jump the queue. A waiter is removed under the monitor, either by the releasing holder (the waiter then holds the lock, even if
// it is cancelled right afterwards) or by its own cancellation (it then never gets the lock).

using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;

namespace SimGraph.Runtime.Concurrency;

/// <summary>Mutual exclusion across awaits, first come first served. Not re-entrant. Thread-safe.</summary>
public sealed class AsyncLock
{
    private readonly object _gate = new();

    [LongLived(RetentionReason.IdleTasks)]
    private readonly LinkedList<Waiter> _waiters = new();

    private bool _held;

    /// <summary>Waits for the lock. Dispose the result to release it.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled; the lock is not held by the caller.</exception>
    public Task<Holder> EnterAsync(CancellationToken cancellationToken) => EnterAsync(throws: true, cancellationToken)!;

    /// <summary>Waits for the lock with a timeout. Returns null on timeout, and the caller then does not hold the lock.</summary>
    public async Task<Holder?> TryEnterAsync(TimeProvider clock, TimeSpan limit)
    {
        using var deadline = Deadline.After(clock, limit, Uninterrupted.Token);
        return await TryEnterAsync(deadline.Token);
    }

    /// <summary>Waits for the lock. Returns null if the token was cancelled, and the caller then does not hold the lock.</summary>
    internal Task<Holder?> TryEnterAsync(CancellationToken cancellationToken) => EnterAsync(throws: false, cancellationToken);

    private async Task<Holder?> EnterAsync(bool throws, CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("a lock", cancellationToken);
        if (cancellationToken.IsCancellationRequested)
        {
            return throws ? throw new OperationCanceledException(cancellationToken) : null;
        }

        Waiter? waiter = null;
        lock (_gate)
        {
            if (_held)
            {
                waiter = new Waiter(this);
                waiter.Place = _waiters.AddLast(waiter);
            }
            else
            {
                _held = true;
            }
        }

        if (waiter is not null)
        {
            using TokenSubscription subscription = cancellationToken.Subscribe(static state => ((Waiter)state!).Cancel(), waiter);
            if (!await waiter.Turn.Task)
            {
                return throws ? throw CancelledWait.By(cancellationToken) : null;
            }
        }

        return new Holder(this);
    }

    private void Release()
    {
        Waiter next;
        lock (_gate)
        {
            if (_waiters.First is not { } first)
            {
                _held = false;
                return;
            }

            _waiters.RemoveFirst();
            next = first.Value;
        }

        next.Turn.TrySetResult(true);
    }

    private bool Withdraw(Waiter waiter)
    {
        lock (_gate)
        {
            if (waiter.Place?.List is null)
            {
                return false;
            }

            _waiters.Remove(waiter.Place);
            return true;
        }
    }

    /// <summary>Holds the lock until disposed.</summary>
    public sealed class Holder : IDisposable
    {
        private readonly IDisposable? _lease = StopObserver.Current?.BeginLease("a lock");
        private AsyncLock? _owner;

        internal Holder(AsyncLock owner) => _owner = owner;

        /// <summary>Releases the lock. Idempotent.</summary>
        public void Dispose()
        {
            _lease?.Dispose();
            Interlocked.Exchange(ref _owner, null)?.Release();
        }
    }

    private sealed class Waiter(AsyncLock owner)
    {
        internal TaskCompletionSource<bool> Turn { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        internal LinkedListNode<Waiter>? Place { get; set; }

        internal void Cancel()
        {
            if (owner.Withdraw(this))
            {
                Turn.TrySetResult(false);
            }
        }
    }
}
