// A wait that ends with a result or by cancellation. It unregisters its own token callback, so a waiting method can return the task
// directly; an async wrapper would cost more than the wait. Built on TaskCompletionSource, which Coyote controls.
//
// Concurrency model: TryEnd may run before CancelWith has stored the registration. Each writes its own state, passes a full fence and then
// reads the other's, so at least one of them unregisters the callback.

namespace SimGraph.Runtime.Concurrency;

/// <summary>A promise that a token can cancel. Thread-safe, but <see cref="CancelWith"/> is called once.</summary>
internal class CancellableWait<T>
{
    private readonly TaskCompletionSource<T> _end = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenRegistration _registration;
    private bool _throws;

    /// <summary>Completes when the wait ends. Continuations never run inline.</summary>
    public Task<T> Task => _end.Task;

    /// <param name="throws">If false, cancellation completes the wait with the default value.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public void CancelWith(bool throws, CancellationToken cancellationToken)
    {
        if (!cancellationToken.CanBeCanceled || cancellationToken == Uninterrupted.Token)
        {
            return;
        }

        _throws = throws;
        _registration = cancellationToken.UnsafeRegister(static (state, token) => ((CancellableWait<T>)state!).Cancel(token), this);
        Interlocked.MemoryBarrier();
        if (_end.Task.IsCompleted)
        {
            _registration.Unregister();
        }
    }

    /// <summary>Completes the wait; returns false if it has already ended.</summary>
    public bool TryEnd(T result)
    {
        Release();
        if (!_end.TrySetResult(result))
        {
            return false;
        }

        _registration.Unregister();
        return true;
    }

    /// <summary>
    /// Called before the task completes, because the waiter may then continue on another thread at once. If the result and the cancellation
    /// race, both call it, so it must be idempotent and thread-safe.
    /// </summary>
    protected virtual void Release()
    {
    }

    private void Cancel(CancellationToken cancellationToken)
    {
        Release();
        _ = _throws ? _end.TrySetCanceled(cancellationToken) : _end.TrySetResult(default!);
    }
}
