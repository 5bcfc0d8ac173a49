// The locks are the real ones. These detours keep a thread from blocking in the operating system while it has the baton, and keep a loop
// from starving the other threads. A lock that a thread outside the run holds is really waited for. Every other lock of .NET ends in these
// methods.

using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Lets the threads of a run wait for monitors and <see cref="Lock"/> objects.</summary>
internal static class LockDetours
{
    private const string MonitorType = "System.Threading.Monitor";
    private const string LockType = "System.Threading.Lock";

    private static InterceptedRun Run => InterceptedRun.Current;

    // The other overloads call these.
    [Detour(MonitorType, "Enter", IsExact = true)]
    [Detour(MonitorType, "TryEnter", IsExact = true)]
    [Detour(MonitorType, "SynchronizedMethodEnter")]
    private static void EnterMonitor(ref object? gate) => LetOthersPass(gate = ProcessMonitors.Of(gate));

    [Detour(MonitorType, "TryEnter", IsExact = true)]
    private static void TryEnterMonitor(ref object? gate, int milliseconds) => EnterMonitor(ref gate);

    [Detour(MonitorType, "Exit")]
    [Detour(MonitorType, "IsEntered")]
    [Detour(MonitorType, "SynchronizedMethodExit")]
    private static void UseMonitor(ref object? gate)
    {
        gate = ProcessMonitors.Of(gate);
        Run.Accesses?.Races?.Report(MemoryEvent.Signal, gate);
    }

    // A monitor that has been contended is also a Lock.
    [Detour(LockType, "Enter")]
    [Detour(LockType, "EnterScope")]
    [Detour(LockType, "TryEnter")]
    [Detour(LockType, "TryEnter_Outlined")]
    private static void LetOthersPass(object? gate)
    {
        HeldLocks.Note(gate);
        InterceptedRun run = Run;
        if (gate is null || !run.Waits.CanPause)
        {
            return;
        }

        run.LockOrder.Request(gate);

        // The code of ASP.NET Core does not report its monitors itself. The Lock objects of the runtime would order unrelated work.
        run.Accesses?.Races?.Report(MemoryEvent.Await, gate is Lock ? null : gate);

        // A loop that takes a lock again and again waits for another thread, which a real computer would run beside it.
        if (run.Entries.IsEndless(gate, run.World.Scheduler.Turn) && !HeldLocks.IsHeld(gate))
        {
            run.Waits.Pause();
        }

        if (gate is Lock entered)
        {
            run.Waits.Locks.GiveWay(entered);
        }
    }

    // The result is the ID of the thread if it has the lock, and otherwise 0.
    [Detour(LockType, "TryEnterSlow")]
    private static bool EnterLock(Lock gate, int milliseconds, out int result)
    {
        result = 0;
        if (milliseconds == 0 || gate.IsHeldByCurrentThread)
        {
            return false;
        }

        bool? isTaken = Run.Waits.Locks.Take(gate, milliseconds);
        using var real = new RealScope();
        result = (isTaken ?? gate.TryEnter(milliseconds)) ? Environment.CurrentManagedThreadId : 0;
        return true;
    }

    // Only a thread outside the run really waits for a lock. To wake it reads the clock, at moments that no seed decides.
    [Replaces(LockType, "SignalWaiterIfNecessary")]
    private static void WakeOutside(object gate, ValueType state) =>
        InterceptedRun.Really(() => RuntimeMembers.Method(typeof(Lock), "SignalWaiterIfNecessary").Invoke(gate, [state]));

    [Detour(MonitorType, "Wait")]
    private static bool Wait(ref object? gate, int milliseconds, out bool result)
    {
        // .NET rejects the bad calls.
        gate = ProcessMonitors.Of(gate);
        bool isValid = gate is not null && milliseconds >= Timeout.Infinite && Monitor.IsEntered(gate);
        result = isValid && Run.Waits.Pulses.Wait(gate!, milliseconds);
        return isValid;
    }

    [Detour(MonitorType, "Pulse")]
    private static void Pulse(ref object? gate) => Wake(gate = ProcessMonitors.Of(gate), wakesAll: false);

    [Detour(MonitorType, "PulseAll")]
    private static void PulseAll(ref object? gate) => Wake(gate = ProcessMonitors.Of(gate), wakesAll: true);

    private static void Wake(object? gate, bool wakesAll)
    {
        if (gate is not null)
        {
            Run.Waits.Pulses.Pulse(gate, wakesAll);
        }
    }
}
