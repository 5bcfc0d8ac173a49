using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Coyote.Hooks.Patched.ScheduleCall;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Gives the threads, locks and wait handles of .NET to a schedule. Every other way to block ends in these methods.</summary>
internal static class WaitDetours
{
    private const string Threading = "System.Threading";
    private const string MonitorType = $"{Threading}.Monitor", HandleType = $"{Threading}.WaitHandle", ThreadType = $"{Threading}.Thread";

    // Once no paused thread holds the lock, .NET takes it as usual.
    [Detour(MonitorType, "Enter")]
    private static bool Enter(object? gate) => TimesOut(gate, Timeout.Infinite);

    [Detour(MonitorType, "TryEnter")]
    private static bool TryEnter(object? gate, int milliseconds, out bool result) => (result = false) | TimesOut(gate, milliseconds);

    [Detour(MonitorType, "TryEnter")]
    private static bool TryEnterWithFlag(object? gate, int milliseconds, ref bool isTaken) => TimesOut(gate, milliseconds);

    [Detour(MonitorType, "TryEnter", IsExact = true)]
    private static bool TryEnter(object? gate, out bool result) => (result = false) | TimesOut(gate, 0);

    [Detour(MonitorType, "TryEnter")]
    private static bool TryEnterAtOnce(object? gate, ref bool isTaken) => TimesOut(gate, 0);

    [Detour($"{Threading}.Lock", "TryEnter_Inlined")]
    private static bool EnterLock(object gate, int milliseconds, out ValueType result) =>
        Is(TimesOut(gate, milliseconds) ? ScheduleLocks.NoOwner : null, out result);

    [Detour($"{Threading}.Lock", "TryEnterSlow")]
    private static bool EnterHeldLock(object gate, int milliseconds, ValueType thread, out ValueType result)
    {
        bool isOfTest = ScheduleThread.Current is { IsInScheduler: false };
        using ScheduleCall call = AtOnce();
        return Is(isOfTest ? ScheduleLocks.EnterHeld(gate, milliseconds, thread) : null, out result);
    }

    [Detour(MonitorType, "Wait", IsExact = true)]
    private static bool WaitForPulse(object? gate, int milliseconds, out bool result)
    {
        using ScheduleCall call = OfWait();
        return Is(call.Schedule?.Locks.WaitForPulse(call.Thread!, gate, milliseconds), out result);
    }

    [Detour(MonitorType, "Pulse")]
    private static void Pulse(object? gate) => Wake(gate, wakesAll: false);

    [Detour(MonitorType, "PulseAll")]
    private static void PulseAll(object? gate) => Wake(gate, wakesAll: true);

    [Detour(HandleType, "WaitOneNoCheck")]
    private static bool WaitOne(WaitHandle handle, int milliseconds, out bool result)
    {
        using ScheduleCall call = OfWait();
        return Is(call.Schedule?.Handles.WaitOne(handle, milliseconds), out result);
    }

    [Detour(HandleType, "WaitMultiple")]
    private static bool WaitMany(WaitHandle[]? handles, bool needsAll, int milliseconds, out int result)
    {
        using ScheduleCall call = OfWait();
        return Is(call.Schedule?.Handles.Wait(handles, needsAll, milliseconds), out result);
    }

    [Detour(HandleType, "SignalAndWait", IsExact = true)]
    private static bool SignalAndWait(WaitHandle? signalled, WaitHandle? awaited, int milliseconds, out bool result)
    {
        using ScheduleCall call = OfTest();
        return Is(call.Schedule?.Handles.SignalAndWait(signalled, awaited, milliseconds), out result);
    }

    [Detour($"{Threading}.EventWaitHandle", "Set")]
    private static bool Set(EventWaitHandle handle, out bool result) => Is(Signal(handle, 1), out result);

    [Detour($"{Threading}.Semaphore", "ReleaseCore")]
    private static bool Release(Semaphore handle, int count, out int result) => Is(Signal(handle, count), out result);

    [Detour($"{Threading}.Mutex", "ReleaseMutex")]
    private static bool Release(Mutex handle) => Signal(handle, 1) is not null;

    [Detour(ThreadType, "StartCore")]
    private static bool Start(Thread thread)
    {
        using ScheduleCall call = OfWait();
        return call.Schedule?.Threads.Start(call.Thread!, thread) is not null;
    }

    [Detour(ThreadType, "Join")]
    private static bool Join(Thread thread, int milliseconds, out bool result)
    {
        using ScheduleCall call = OfWait();
        return Is(call.Schedule?.Threads.Join(thread, milliseconds), out result);
    }

    [Detour(ThreadType, "Sleep")]
    private static bool Sleep(int milliseconds)
    {
        using ScheduleCall call = milliseconds == 0 ? OfTest() : OfWait();
        return call.Schedule?.Waits.Sleep(call.Thread!, milliseconds) is not null;
    }

    [Detour(ThreadType, "Yield")]
    private static bool Yield(out bool result) => result = Sleep(0);

    // .NET's own waits spin briefly before they block, and pass a negative threshold for sleeping.
    [Detour($"{Threading}.SpinWait", "SpinOnceCore")]
    private static void Spin(ref SpinWait spinner, int sleepThreshold)
    {
        using ScheduleCall call = OfTest();
        call.Schedule?.Waits.Spin(call.Thread!, mayLast: sleepThreshold >= 0);
    }

    [Detour(ThreadType, "Interrupt")]
    private static void Interrupt() => Refuse("Thread.Interrupt");

    [Detour($"{Threading}.RegisteredWaitHandle", ".ctor")]
    private static void RegisterWait() => Refuse("ThreadPool.RegisterWaitForSingleObject");

    [Detour("System.Runtime.InteropServices.SafeHandle", ".ctor")]
    private static void CreateHandle(object handle) => Refuse(handle.GetType().Name == "SafeSocketHandle" ? "a real socket" : null);

    [Detour(ThreadType, "get_IsThreadPoolThread")]
    private static bool IsOfPool(Thread thread, out bool result)
    {
        using ScheduleCall call = OfTest();
        return result = call.Thread is { IsOfPool: true } && thread == System.Threading.Thread.CurrentThread;
    }

    // The real pool must not replace a thread that only seems to be its own.
    [Detour($"{Threading}.ThreadPool", "NotifyThreadBlocked")]
    private static bool NoteBlocked(out bool result)
    {
        using ScheduleCall call = OfTest();
        return (result = false) | (call.Thread is not null);
    }

    private static bool TimesOut(object? gate, int milliseconds)
    {
        using ScheduleCall call = OfTest();
        return call.Schedule?.Locks.Enter(call.Thread!, gate, milliseconds) is false;
    }

    private static void Wake(object? gate, bool wakesAll)
    {
        using ScheduleCall call = OfTest();
        call.Schedule?.Locks.Pulse(gate, wakesAll);
    }

    private static object? Signal(WaitHandle handle, int count)
    {
        using ScheduleCall call = OfTest();
        return call.Schedule?.Handles.Signal(handle, count);
    }

    private static void Refuse(string? subject)
    {
        using ScheduleCall call = OfTest();
        _ = call.Thread is null || subject is null ? null : Refusal.Of(subject);
    }
}
