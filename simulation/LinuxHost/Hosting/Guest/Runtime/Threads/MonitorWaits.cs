using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Waits for the locks and pulses of <see cref="Monitor"/>. The locks are real.</summary>
internal static class MonitorWaits
{
    private static readonly ConditionalWeakTable<object, List<PulseWait>> Waits = [];

    /// <summary>Forgets the waits of an earlier run.</summary>
    public static void Clear() => Waits.Clear();

    /// <summary>Takes a lock unless it is held, or reserved for another thread. Any thread may call this.</summary>
    public static bool TryEnter(object subject) => !MustWait(subject) && Monitor.TryEnter(subject);

    /// <summary>Called before an attempt with a timeout of zero. A loop of those would never let the waiting thread run.</summary>
    public static void YieldIfReserved(ThreadControl control, object subject)
    {
        if (MustWait(subject))
        {
            control.WaitInComputation(static () => true, Timeout.Infinite, "its turn");
        }
    }

    /// <summary>Waits for a lock and takes it. Returns false after the timeout.</summary>
    /// <param name="wait">Blocks until a condition holds, like <see cref="ThreadControl.Wait"/>.</param>
    /// <param name="subject">The lock.</param>
    /// <param name="milliseconds">The timeout; negative for none.</param>
    public static bool Enter(Func<Func<bool>, int, string, bool> wait, object subject, int milliseconds)
    {
        HostedThread self = ThreadControl.Self!;
        var limit = new WaitLimit(milliseconds);
        self.Process!.LockWaits.Add(subject, self, self.Process.Machine.World.Now);
        try
        {
            while (!BackgroundLoads.Shared.TryAcquire(() => TryEnter(subject)))
            {
                if (!AwaitLock(
                    () => Monitor.IsEntered(subject),
                    () => wait(() => IsFree(subject) && !IsReserved(subject, self), limit.Left, $"the lock of a {subject.GetType()}"),
                    milliseconds == Timeout.Infinite ? subject : null))
                {
                    return false;
                }
            }

            return true;
        }
        finally
        {
            self.Process.LockWaits.Remove(self);
        }
    }

    public static bool WaitForPulse(ThreadControl control, object subject, int milliseconds)
    {
        var wait = new PulseWait();
        List<PulseWait> waits = Waits.GetOrCreateValue(subject);
        waits.Add(wait);
        int depth = 0;
        while (Monitor.IsEntered(subject))
        {
            Monitor.Exit(subject);
            depth++;
        }

        try
        {
            return control.WaitInterruptibly(() => wait.IsPulsed, milliseconds, $"a pulse of a {subject.GetType()}");
        }
        finally
        {
            waits.Remove(wait);
            while (depth-- > 0)
            {
                // Not interruptible: the caller expects to hold the lock afterwards.
                Enter(control.Wait, subject, Timeout.Infinite);
            }
        }
    }

    public static void Pulse(object subject, bool all)
    {
        if (Waits.TryGetValue(subject, out List<PulseWait>? waits))
        {
            foreach (PulseWait wait in waits.Where(static wait => !wait.IsPulsed).Take(all ? waits.Count : 1))
            {
                wait.IsPulsed = true;
            }
        }
    }

    /// <summary>Performs a wait during which a report can find the holder of the lock.</summary>
    /// <param name="isHeldByCaller">Returns whether the calling thread holds the lock.</param>
    /// <param name="wait">Blocks.</param>
    /// <param name="untimed">The lock, if the thread enters it without a timeout.</param>
    public static bool AwaitLock(Func<bool> isHeldByCaller, Func<bool> wait, object? untimed = null)
    {
        HostedThread self = ThreadControl.Self!;
        self.HoldsAwaitedLock = isHeldByCaller;
        self.AwaitedLock = untimed is null ? null : self.Process!.Detector?.Order.FindLockName(untimed);
        LockCycles.Check(self);
        try
        {
            return wait();
        }
        finally
        {
            self.HoldsAwaitedLock = null;
            self.AwaitedLock = null;
        }
    }

    // A thread that waits in a static constructor would block every other user of its class, outside the simulation.
    private static bool MustWait(object subject) => IsReserved(subject, ThreadControl.Self) && Caller.Process is not null
        && Caller.Unsimulated(static () => InnerFrames.Find(static method => method is { IsStatic: true, Name: ".cctor" })) is null;

    private static bool IsReserved(object subject, HostedThread? asking) =>
        asking?.Process is { } process && process.LockWaits.FindOverdue(subject, process.Machine.World.Now) is { } first
        && first != asking && !Monitor.IsEntered(subject);

    private static bool IsFree(object subject)
    {
        // This may run on an idle worker whose last work item has kept the lock.
        if (Monitor.IsEntered(subject) || !Caller.Unsimulated(() => Monitor.TryEnter(subject)))
        {
            return false;
        }

        Monitor.Exit(subject);
        return true;
    }

    private sealed class PulseWait
    {
        public bool IsPulsed { get; set; }
    }
}
