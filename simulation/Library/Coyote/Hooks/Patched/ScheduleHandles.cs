// The handles are the real ones, and are only ever asked with a limit of zero. A signal is offered to the waiters at once, as the system
// does: two calls of Set release two waiters of an AutoResetEvent, even if neither has run in between. .NET also sets
// handles without the patched methods, as in Timer.Dispose, so each step repeats that offer.

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>The waits of a schedule for events, semaphores and mutexes.</summary>
internal sealed class ScheduleHandles(Schedule schedule)
{
    private readonly List<Waiter> _waiters = [];

    internal object? WaitOne(WaitHandle handle, int milliseconds) =>
        Wait([handle], needsAll: false, milliseconds) is int index ? index != WaitHandle.WaitTimeout : null;

    /// <summary>Returns the index of a signalled handle, or <see cref="WaitHandle.WaitTimeout"/>.</summary>
    internal object? Wait(WaitHandle[]? handles, bool needsAll, int milliseconds)
    {
        // .NET rejects the bad arguments.
        if (handles is null || milliseconds < Timeout.Infinite)
        {
            return null;
        }

        var waiter = new Waiter([.. handles], needsAll);
        bool TryTake()
        {
            // A mutex is abandoned only when the real thread of its owner has ended.
            schedule.Threads.JoinEnded();
            return waiter.TryTake();
        }

        _waiters.Add(waiter);
        try
        {
            schedule.Waits.Until(TryTake, waiter.Poll, milliseconds);
            return waiter.Result;
        }
        finally
        {
            _waiters.Remove(waiter);
        }
    }

    /// <summary>Sets an event, or releases a semaphore or a mutex. Returns the result of that call.</summary>
    internal object? Signal(WaitHandle handle, int count)
    {
        object? result = handle switch
        {
            EventWaitHandle signal => signal.Set(),
            Semaphore semaphore => semaphore.Release(count),
            Mutex mutex => Release(mutex),
            _ => null,
        };
        _waiters.ForEach(waiter => waiter.Offer(handle));
        return result;
    }

    internal object? SignalAndWait(WaitHandle? signalled, WaitHandle? awaited, int milliseconds) =>
        signalled is null || awaited is null || Signal(signalled, count: 1) is null ? null : WaitOne(awaited, milliseconds);

    /// <summary>Lets all waiters try again, because a thread that ends abandons its mutexes.</summary>
    internal void WakeAll() => _waiters.ForEach(static waiter => waiter.IsWoken = true);

    private static object Release(Mutex mutex)
    {
        mutex.ReleaseMutex();
        return ScheduleCall.Done;
    }

    private sealed class Waiter(WaitHandle[] handles, bool needsAll)
    {
        internal int Result { get; private set; } = WaitHandle.WaitTimeout;

        internal bool IsWoken { get; set; }

        internal bool TryTake()
        {
            if (Result == WaitHandle.WaitTimeout)
            {
                Result = !needsAll ? WaitHandle.WaitAny(handles, 0) : WaitHandle.WaitAll(handles, 0) ? 0 : WaitHandle.WaitTimeout;
            }

            return IsWoken = Result != WaitHandle.WaitTimeout;
        }

        internal void Offer(WaitHandle signalled)
        {
            if (Array.IndexOf(handles, signalled) >= 0)
            {
                IsWoken = NeedsOwnThread() || TryTake();
            }
        }

        internal bool Poll() => IsWoken || (!NeedsOwnThread() && TryTake());

        // A mutex belongs to the thread that takes it, and the exception for a closed handle belongs to the waiter.
        private bool NeedsOwnThread() => Array.Exists(handles, static handle => handle is Mutex || handle.SafeWaitHandle.IsClosed);
    }
}
