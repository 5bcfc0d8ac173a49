// Events, semaphores and mutexes are the real ones, and are only ever asked with a time limit of zero.

using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Lets the threads of a run wait for a <see cref="WaitHandle"/>.</summary>
internal static class WaitHandleDetours
{
    private const string HandleType = "System.Threading.WaitHandle";
    private const string EventType = "System.Threading.EventWaitHandle", SemaphoreType = "System.Threading.Semaphore";
    private const string MutexType = "System.Threading.Mutex";
    private const int HandlesMax = 64;

    private static InterceptedRun Run => InterceptedRun.Current;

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
        (WaitHandle[] all, int index) = (handles.ToArray(), result = WaitHandle.WaitTimeout);
        bool IsOpen() => Array.TrueForAll(all, static handle => handle is { SafeWaitHandle: { IsClosed: false, IsInvalid: false } });
        if (all.Length is 0 or > HandlesMax || milliseconds is 0 or < Timeout.Infinite || !IsOpen())
        {
            return false;
        }

        bool Take()
        {
            using var real = new RealScope();
            index = index != WaitHandle.WaitTimeout || !IsOpen() ? index
                : !needsAll ? WaitHandle.WaitAny(all, 0) : WaitHandle.WaitAll(all, 0) ? 0 : WaitHandle.WaitTimeout;
            return index != WaitHandle.WaitTimeout;
        }

        // A mutex belongs to the thread that takes it, so its waiter tries for itself.
        ThreadWaits waits = Run.Waits;
        (long seen, bool hasMutex) = (waits.Signals, Array.Exists(all, static handle => handle is Mutex));
        waits.Wait(hasMutex ? "a mutex" : "a signal", TimeSpan.FromMilliseconds(milliseconds), Take, () =>
            seen != (seen = waits.Signals) && (hasMutex || Take()));
        result = index;
        return true;
    }

    // The waiters get the previous signal first, as from the system: two calls of Set release two waiters of an AutoResetEvent.
    [Detour(EventType, "Set")]
    [Detour(EventType, "Reset")]
    [Detour(SemaphoreType, "ReleaseCore")]
    [Detour(MutexType, "ReleaseMutex")]
    private static void Signal()
    {
        Run.Waits.Poll();
        Run.Waits.NoteSignal();
    }

    [Detour(HandleType, "Dispose", IsExact = true)]
    private static void Close(WaitHandle handle, bool isDisposing)
    {
        Run.Waits.Poll();
        if (handle is Mutex mutex && Run.Process.Part<NamedMutexes>() is var named && named.NameOf.Remove(mutex, out string? name)
            && !named.NameOf.ContainsValue(name))
        {
            named.Remove(name);
        }
    }

    [Detour(HandleType, "SignalAndWait")]
    private static bool SignalAndWait(WaitHandle? signalled, WaitHandle? awaited, int milliseconds, out bool result)
    {
        result = false;
        if (signalled is null || awaited is null || milliseconds < Timeout.Infinite)
        {
            return false;
        }

        (signalled as EventWaitHandle)?.Set();
        (signalled as Semaphore)?.Release();
        (signalled as Mutex)?.ReleaseMutex();
        result = awaited.WaitOne(milliseconds);
        return true;
    }

    // A real name would be shared with all other runs and programs.
    [Detour(MutexType, "CreateMutexCore")]
    private static bool CreateMutex(Mutex mutex, bool isOwned, string? name, ValueType options, ref bool isNew)
    {
        if (string.IsNullOrEmpty(name))
        {
            return false;
        }

        NamedMutexes named = Run.Process.Part<NamedMutexes>();
        named.NameOf[mutex] = name;
        isNew = !named.ContainsKey(name);
        Mutex real = isNew ? named[name] = new Mutex(isOwned) : named[name];
        mutex.SafeWaitHandle = new SafeWaitHandle(real.SafeWaitHandle.DangerousGetHandle(), ownsHandle: false);
        return true;
    }

    [Detour(EventType, "CreateEventCore")]
    private static void CreateEvent(EventWaitHandle created, bool isSet, EventResetMode mode, string? name) => RefuseName(name);

    [Detour(SemaphoreType, "CreateSemaphoreCore")]
    private static void CreateSemaphore(Semaphore created, int count, int limit, string? name) => RefuseName(name);

    [Detour(MutexType, "OpenExistingWorker")]
    [Detour(EventType, "OpenExistingWorker")]
    [Detour(SemaphoreType, "OpenExistingWorker")]
    private static void RefuseName(string? name)
    {
        if (!string.IsNullOrEmpty(name))
        {
            throw Run.Refuse($"uses the handle '{name}' of the real computer");
        }
    }

    private sealed class NamedMutexes : Dictionary<string, Mutex>
    {
        public Dictionary<Mutex, string> NameOf { get; } = [];
    }
}
