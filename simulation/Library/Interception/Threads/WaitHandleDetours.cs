using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Lets the threads of a run wait for a <see cref="WaitHandle"/>.</summary>
internal static class WaitHandleDetours
{
    private const string HandleType = "System.Threading.WaitHandle", EventType = "System.Threading.EventWaitHandle";
    private const int HandlesMax = 64;

    private static ThreadWaits Waits => InterceptedRun.Current.Waits;

    // The runtime's own waits are trivial ones.
    [Detour(HandleType, "WaitOneNoCheck")]
    private static bool WaitOne(WaitHandle handle, int milliseconds, bool isTrivial, out bool result)
    {
        int index = WaitHandle.WaitTimeout;
        bool isSimulated = !isTrivial && Wait([handle], needsAll: false, milliseconds, out index);
        result = index != WaitHandle.WaitTimeout;
        return isSimulated;
    }

    [Detour(HandleType, "WaitMultiple")]
    private static bool Wait(ReadOnlySpan<WaitHandle> handles, bool needsAll, int milliseconds, out int result)
    {
        // .NET rejects the bad arguments.
        (WaitHandle[] all, result) = (handles.ToArray(), WaitHandle.WaitTimeout);
        if (all.Length is 0 or > HandlesMax || milliseconds < Timeout.Infinite || !Array.TrueForAll(all, IsOpen)
            || (needsAll && all.DistinctBy(static one => one.SafeWaitHandle.DangerousGetHandle()).Count() < all.Length))
        {
            return false;
        }

        Waits.Handles.Poll();
        Waits.ThrowIfInterrupted();
        result = milliseconds == 0 ? result : Waits.Handles.Wait(all, needsAll, milliseconds);
        return milliseconds != 0;
    }

    // A timer that is disposed has only the SafeWaitHandle of the event that it sets.
    [Detour(EventType, "Set")]
    [Detour("System.Threading.Semaphore", "ReleaseCore")]
    [Detour("System.Threading.Mutex", "ReleaseMutex")]
    private static void Signal(object handle) => Waits.Handles.NoteSignal(handle as SafeWaitHandle ?? ((WaitHandle)handle).SafeWaitHandle);

    [Detour(EventType, "Reset")]
    private static void Withdraw() => Waits.Handles.Poll();

    [Detour(HandleType, "SignalAndWait")]
    private static bool SignalAndWait(WaitHandle? signalled, WaitHandle? awaited, int milliseconds, out bool result)
    {
        result = false;
        if (!IsOpen(signalled) || !IsOpen(awaited) || milliseconds < Timeout.Infinite)
        {
            return false;
        }

        Waits.ThrowIfInterrupted();
        try
        {
            (signalled as EventWaitHandle)?.Set();
            (signalled as Semaphore)?.Release();
            (signalled as Mutex)?.ReleaseMutex();
        }
        catch (SemaphoreFullException full)
        {
            throw new InvalidOperationException("The WaitHandle cannot be signaled because it would exceed its maximum count.", full);
        }

        result = awaited!.WaitOne(milliseconds);
        return true;
    }

    private static bool IsOpen(WaitHandle? handle) => handle is { SafeWaitHandle: { IsClosed: false, IsInvalid: false } };
}
