using SimGraph.Runtime.Probes;

namespace SimGraph.Runtime.Concurrency;

/// <summary>
/// An auto-reset event that wakes one waiting task. If no task is waiting, one signal is remembered. One waiter at a time, any number of
/// setters. Thread-safe.
/// </summary>
public sealed class AsyncSignal
{
    private readonly object _gate = new();
    private CancellableWait<bool>? _waiter;
    private bool _set;

    /// <summary>Wakes the waiter, or lets the next wait return at once.</summary>
    public void Set()
    {
        while (true)
        {
            CancellableWait<bool>? waiter;
            lock (_gate)
            {
                waiter = _waiter;
                _waiter = null;
                if (waiter is null)
                {
                    _set = true;
                    return;
                }
            }

            // False if the waiter was cancelled concurrently. Retry, so that the signal is not lost.
            if (waiter.TryEnd(true))
            {
                return;
            }
        }
    }

    /// <summary>Waits for a signal and consumes it.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled; no signal is lost.</exception>
    public Task WaitAsync(CancellationToken cancellationToken) => WaitAsync(throws: true, cancellationToken);

    /// <summary>Waits for a signal and consumes it. Returns false if the token was cancelled; no signal is lost.</summary>
    internal Task<bool> TryWaitAsync(CancellationToken cancellationToken) => WaitAsync(throws: false, cancellationToken);

    private Task<bool> WaitAsync(bool throws, CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("a signal", cancellationToken);
        if (cancellationToken.IsCancellationRequested)
        {
            return throws ? Task.FromCanceled<bool>(cancellationToken) : Task.FromResult(false);
        }

        CancellableWait<bool> waiter;
        lock (_gate)
        {
            if (_set)
            {
                _set = false;
                return Task.FromResult(true);
            }

            Invariant.Check(_waiter is null || _waiter.Task.IsCompleted, "a signal has one waiter at a time");
            waiter = new CancellableWait<bool>();
            _waiter = waiter;
        }

        waiter.CancelWith(throws, cancellationToken);
        return waiter.Task;
    }
}
