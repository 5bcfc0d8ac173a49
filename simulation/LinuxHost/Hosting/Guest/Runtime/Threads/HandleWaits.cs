using Microsoft.Win32.SafeHandles;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Waits for events, semaphores and mutexes. The handles are real, and are polled after each step of their process.</summary>
internal static class HandleWaits
{
    /// <summary>Returns whether the handle was signaled. It may be the event on which a <see cref="Lock"/> parks its waiters.</summary>
    public static bool WaitOne(ThreadControl control, WaitHandle handle, int milliseconds)
    {
        HostedThread self = ThreadControl.Self!;
        if (self.ContendedLock is not { } contended || contended is not Lock awaited || CoreLibrary.EventOf(contended) != handle)
        {
            return Wait(control, [handle], all: true, milliseconds) == 0;
        }

        // A signal belongs to the thread that has waited longest, which only receives it after this step.
        bool isFirst = !self.Process!.Waiting.Any(other => other.HoldsAwaitedLock is not null && other.ContendedLock == contended);
        return (isFirst && BackgroundLoads.Shared.TryAcquire(() => handle.WaitOne(0))) || MonitorWaits.AwaitLock(
            () => awaited.IsHeldByCurrentThread,
            () => Block(control, [handle], all: true, new WaitLimit(milliseconds)) == 0,
            milliseconds == Timeout.Infinite ? contended : null);
    }

    /// <summary>Returns the index of a signaled handle, or <see cref="WaitHandle.WaitTimeout"/>.</summary>
    public static int Wait(ThreadControl control, WaitHandle[] handles, bool all, int milliseconds)
    {
        // Polling also validates the arguments.
        int signaled = Poll(handles, all);
        if (signaled != WaitHandle.WaitTimeout)
        {
            return signaled;
        }

        // As in the runtime, the handles stay open during the wait, even if another thread disposes them.
        SafeWaitHandle[] natives = Array.ConvertAll(handles, static handle => handle.SafeWaitHandle);
        bool isHeld = false;
        Array.ForEach(natives, native => native.DangerousAddRef(ref isHeld));
        try
        {
            return Block(control, handles, all, new WaitLimit(milliseconds));
        }
        finally
        {
            Array.ForEach(natives, static native => native.DangerousRelease());
        }
    }

    /// <summary>Wraps the native handles of the pool's wait thread, without taking ownership.</summary>
    public static WaitHandle[] Borrow(SafeWaitHandle[] natives) =>
        Array.ConvertAll<SafeWaitHandle, WaitHandle>(natives, static native => new BorrowedHandle { SafeWaitHandle = native });

    private static int Block(ThreadControl control, WaitHandle[] handles, bool all, WaitLimit limit)
    {
        int signaled = WaitHandle.WaitTimeout;
        Mutex[] mutexes = [];
        bool isAbandoned = false;
        string what = ThreadControl.Self!.HoldsAwaitedLock is not null ? "a Lock"
            : string.Join(all ? " and " : " or ", handles.Select(static handle => $"a {handle.GetType().Name}"));
        while (control.WaitInterruptibly(Probe, limit.Left, what))
        {
            if (mutexes.Length == 0)
            {
                return signaled;
            }

            if (all && mutexes.Length < handles.Length)
            {
                // The signals of the other handles are already consumed, and a timeout would lose them.
                (handles, limit) = (mutexes, new WaitLimit(Timeout.Infinite));
            }

            if (Poll(mutexes, all) != WaitHandle.WaitTimeout)
            {
                return isAbandoned ? throw new AbandonedMutexException(signaled, mutexes[0]) : signaled;
            }
        }

        return WaitHandle.WaitTimeout;

        // The probe runs on another thread, so it must release any mutex that it acquires.
        bool Probe()
        {
            try
            {
                signaled = Poll(handles, all);
            }
            catch (AbandonedMutexException exception)
            {
                (signaled, isAbandoned) = (Math.Max(0, exception.MutexIndex), true);
            }

            if (signaled == WaitHandle.WaitTimeout)
            {
                return false;
            }

            mutexes = [.. (all ? handles : [handles[signaled]]).OfType<Mutex>()];
            Array.ForEach(mutexes, static mutex => mutex.ReleaseMutex());
            return true;
        }
    }

    private static int Poll(WaitHandle[] handles, bool all) =>
        !all ? WaitHandle.WaitAny(handles, 0)
        : (handles is [{ } only] ? only.WaitOne(0) : WaitHandle.WaitAll(handles, 0)) ? 0 : WaitHandle.WaitTimeout;

    private sealed class BorrowedHandle : WaitHandle;
}
