// The locks are the real ones. These detours keep a thread from blocking in the operating system while it has the baton, and keep a loop
// from starving the other threads. A lock that a thread outside the run holds is really waited for. Every other lock of .NET ends in these
// methods.

using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Lets the threads of a run wait for monitors and <see cref="Lock"/> objects.</summary>
internal static class LockDetours
{
    private const string MonitorType = "System.Threading.Monitor";
    private const string LockType = "System.Threading.Lock";

    private static readonly MethodInfo SlowPath = RuntimeMembers.Method(typeof(Lock), "TryEnterSlow");

    private static InterceptedRun Run => InterceptedRun.Current;

    // A monitor that has been contended is also a Lock.
    [Detour(MonitorType, "Enter")]
    [Detour(MonitorType, "TryEnter")]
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

        // A loop that takes a lock again and again waits for another thread, which a real computer would run beside it.
        if (run.Entries.IsEndless(gate, run.World.Scheduler.Turn) && !HeldLocks.IsHeld(gate))
        {
            run.Waits.Pause();
        }

        if (gate is Lock && run.Process.LockWaits.FindOverdue(gate, run.World.Now) is { Holder: { } holder } waiter
            && holder.Thread == Thread.CurrentThread && !HeldLocks.IsHeld(gate))
        {
            AwaitAttempt(waiter, holder);
        }
    }

    // The closure is created here, so that other entries allocate nothing.
    private static void AwaitAttempt(Waiter waiter, RunThread holder) => Run.Waits.Suspend(() => waiter.Holder != holder);

    // Only .NET can create the result, which identifies the thread.
    [Detour(LockType, "TryEnterSlow")]
    private static bool EnterLock(Lock gate, int milliseconds, ValueType thread, out ValueType? result)
    {
        result = null;
        if (milliseconds == 0 || gate.IsHeldByCurrentThread)
        {
            return false;
        }

        bool? isTaken = Take(gate, milliseconds);
        if (isTaken is true)
        {
            gate.Exit();
        }

        using var real = new RealScope();
#pragma warning disable CS9216 // Reflection takes it as an object.
        result = (ValueType?)SlowPath.Invoke(
            gate, BindingFlags.DoNotWrapExceptions, null, [isTaken is false ? 0 : milliseconds, thread], null);
#pragma warning restore CS9216
        return true;
    }

    [Detour(MonitorType, "Wait")]
    private static bool Wait(object? gate, int milliseconds, out bool result)
    {
        // .NET rejects the bad calls.
        result = false;
        if (gate is null || milliseconds < Timeout.Infinite || !Monitor.IsEntered(gate))
        {
            return false;
        }

        InterceptedRun run = Run;
        List<(object Gate, RunThread Thread)> waiters = run.Part<PulseWaiters>();
        RunThread self = run.Baton.EnsureSelf();
        bool IsOwn((object Gate, RunThread Thread) waiter) => waiter.Thread == self;
        waiters.Add((gate, self));
        int entries = 0;
        for (; Monitor.IsEntered(gate); entries++)
        {
            Monitor.Exit(gate);
        }

        try
        {
            result = run.Waits.Wait("a signal", TimeSpan.FromMilliseconds(milliseconds), () => !waiters.Exists(IsOwn));
            return true;
        }
        finally
        {
            waiters.RemoveAll(IsOwn);
            for (; entries > 0; entries--)
            {
                Monitor.Enter(gate);
            }
        }
    }

    [Detour(MonitorType, "Pulse")]
    private static void Pulse(object? gate) => _ = WakeOne(gate);

    [Detour(MonitorType, "PulseAll")]
    private static void PulseAll(object? gate)
    {
        while (WakeOne(gate))
        {
        }
    }

    private static bool WakeOne(object? gate)
    {
        List<(object Gate, RunThread Thread)> waiters = Run.Part<PulseWaiters>();
        int index = waiters.FindIndex(one => one.Gate == gate && one.Thread.Process is { IsAlive: true });
        if (index < 0 || !Monitor.IsEntered(gate!))
        {
            return false;
        }

        Run.Waits.Wake(waiters[index].Thread);
        waiters.RemoveAt(index);
        return true;
    }

    // Returns false after the timeout, and null if a thread outside the run holds the lock.
    private static bool? Take(Lock gate, int milliseconds)
    {
        InterceptedRun run = Run;
        (RunThread self, Waiter waiter) = (run.Baton.EnsureSelf(), new Waiter());
        bool IsHeld() => gate.IsHeldByCurrentThread;
        bool IsReleased() => waiter.Holder is { HasEnded: true } or { Process.IsAlive: false }
            || (waiter.Holder!.Thread == Thread.CurrentThread && !IsHeld());
        bool Attempt()
        {
            self.LockHolder = null;
            while (!gate.TryEnter())
            {
                RunThread? holder = run.Baton.Live.Reverse().FirstOrDefault(other => other != self && run.Baton.Ask(other, IsHeld));
                if (holder is not { Process.IsAlive: false })
                {
                    (waiter.Holder, self.LockHolder) = (holder, milliseconds == Timeout.Infinite ? holder : null);
                    FailOnCycle(self);
                    return holder is null;
                }

                // A crash releases the locks of its process.
                run.Baton.Ask(holder, () => ExitAll(gate));
            }

            return true;
        }

        self.AwaitedLock = gate;
        LockWaits<Waiter> waits = run.Process.LockWaits;
#pragma warning disable CS9216 // The object serves only as a key, and is never locked as a monitor.
        waits.Add(gate, waiter, run.World.Now);
#pragma warning restore CS9216
        try
        {
            bool isOver = run.Waits.Wait("a lock", TimeSpan.FromMilliseconds(milliseconds), Attempt, IsReleased, isInterruptible: false);
            return !isOver ? false : IsHeld() ? true : null;
        }
        finally
        {
            waits.Remove(waiter);
            (self.AwaitedLock, self.LockHolder, waiter.Holder) = (null, null, null);
        }
    }

    private static bool ExitAll(Lock gate)
    {
        while (gate.IsHeldByCurrentThread)
        {
            gate.Exit();
        }

        return true;
    }

    // Timers keep a run alive, so it would not become idle.
    private static void FailOnCycle(RunThread self)
    {
        List<RunThread> cycle = [self];
        while (cycle[^1].LockHolder is { Waiter: not null } next && !cycle.Contains(next))
        {
            cycle.Add(next);
        }

        // A waiter knows only the holder at its last attempt. If that thread has released the lock, the waiter tries again soon.
        static bool IsStillBlocked(RunThread waiter) => Run.Baton.Ask(waiter.LockHolder!, () => waiter.AwaitedLock!.IsHeldByCurrentThread);
        if (cycle[^1].LockHolder == self && cycle.TrueForAll(IsStillBlocked))
        {
            self.WaitsFor = "a lock";
            string waits = string.Join(", and another ", cycle.Select(Run.Waits.Describe));
            Run.Process.Machine.Fail(ViolationClass.Liveness, "liveness.deadlock", $"threads wait for each other's locks: one {waits}");
        }
    }

    /// <summary>One wait for a lock.</summary>
    internal sealed class Waiter
    {
        public RunThread? Holder { get; set; }
    }

    // In the order of their waits.
    private sealed class PulseWaiters : List<(object Gate, RunThread Thread)>;
}
