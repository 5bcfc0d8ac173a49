// The answers to the methods of the runtime that start, block and wake threads. A negative answer lets the method run as it is.

using System.Runtime.CompilerServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Reuse;

namespace SimGraph.Hosting.Threads;

/// <summary>Threads of hosted programs wait here, and not in the operating system.</summary>
internal static class ThreadCalls
{
    private const int Unanswered = -1;
    private const int Done = 1;

    private static readonly ConditionalWeakTable<Thread, HostedThread> Started = [];
    private static readonly ConditionalWeakTable<object, List<PulseWait>> WaitsForPulse = [];
    private static ThreadControl? s_control;

    public static void Begin(ThreadControl control)
    {
        s_control = control;
        Started.Clear();
        WaitsForPulse.Clear();
    }

    /// <summary>What the hook of the private runtime calls.</summary>
    public static int Answer(int call, object? subject, int milliseconds)
    {
        if ((ThreadCall)call == ThreadCall.UseStatics)
        {
            UsedStatics.Add((RuntimeTypeHandle)subject!);
            return Done;
        }

        ThreadControl control = s_control!;
        if (control.Current is not { } process)
        {
            return (ThreadCall)call == ThreadCall.Begin ? BeginThread() : Unanswered;
        }

        switch ((ThreadCall)call)
        {
            case ThreadCall.Start:
                var thread = (Thread)subject!;
                HostedThread adopted = process.Adopt(thread);
                Started.AddOrUpdate(thread, adopted);
                control.Add(adopted, thread);
                return Unanswered;
            case ThreadCall.Begin:
                return BeginThread();
            case ThreadCall.QueueWork:
                process.Queue(subject!);
                return Done;
            case ThreadCall.SetTimer:
                process.SetTimer(subject!, (uint)milliseconds);
                return Done;
            default:
                return ThreadControl.Self is { } self
                    ? Answer(control, process, self, (ThreadCall)call, subject, milliseconds)
                    : Unanswered;
        }
    }

    private static int Answer(
        ThreadControl control, HostedProcess process, HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        switch (call)
        {
            case ThreadCall.End:
                control.End(self);
                return Unanswered;
            case ThreadCall.Sleep:
                bool yields = milliseconds == 0;
                control.Wait(yields ? static () => true : static () => false, yields ? Timeout.Infinite : milliseconds, "time to pass");
                return Done;
            case ThreadCall.Join:
                return !Started.TryGetValue((Thread)subject!, out HostedThread? other) ? Unanswered
                    : other.HasEnded || control.Wait(() => other.HasEnded, milliseconds, $"thread '{other.Name}' to end") ? Done : 0;
            case ThreadCall.WaitOne:
                return milliseconds == 0 ? Unanswered : WaitOne(control, (WaitHandle)subject!, milliseconds) ? Done : 0;
            case ThreadCall.EnterLock:
                EnterLock(control, subject!);
                return Done;
            case ThreadCall.WaitForPulse:
                return WaitForPulse(control, subject!, milliseconds) ? Done : 0;
            case ThreadCall.Pulse:
            case ThreadCall.PulseAll:
                Pulse(subject!, all: call == ThreadCall.PulseAll);
                return Done;
            case ThreadCall.Switch:
                if (self.Initializers == 0 && process.IsSwitchDue())
                {
                    control.Wait(static () => true, Timeout.Infinite, "its turn");
                }

                return Done;
            case ThreadCall.BeginInitializer:
                self.Initializers++;
                return Done;
            case ThreadCall.EndInitializer:
                self.Initializers--;
                return Done;
            case ThreadCall.Exit:
                process.Exit(milliseconds);
                control.Wait(static () => false, Timeout.Infinite, "its process to end");
                return Done;
            default:
                return Unanswered;
        }
    }

    // On the thread that begins, which does not hold the baton yet.
    private static int BeginThread()
    {
        if (Started.TryGetValue(Thread.CurrentThread, out HostedThread? self))
        {
            ThreadControl.Begin(self);
        }

        return Unanswered;
    }

    private static bool WaitOne(ThreadControl control, WaitHandle handle, int milliseconds)
    {
        // As in the runtime, the handle stays open during the wait, even if another thread disposes it.
        SafeWaitHandle native = handle.SafeWaitHandle;
        bool isHeld = false;
        native.DangerousAddRef(ref isHeld);
        try
        {
            return handle.WaitOne(0) || control.Wait(() => handle.WaitOne(0), milliseconds, $"a {handle.GetType().Name}");
        }
        finally
        {
            native.DangerousRelease();
        }
    }

    private static void EnterLock(ThreadControl control, object subject)
    {
        while (!Monitor.TryEnter(subject))
        {
            control.Wait(() => IsFree(subject), Timeout.Infinite, $"the lock of a {subject.GetType()}");
        }
    }

    private static bool IsFree(object subject)
    {
        if (!Monitor.TryEnter(subject))
        {
            return false;
        }

        Monitor.Exit(subject);
        return true;
    }

    private static bool WaitForPulse(ThreadControl control, object subject, int milliseconds)
    {
        var wait = new PulseWait();
        List<PulseWait> waits = WaitsForPulse.GetOrCreateValue(subject);
        waits.Add(wait);
        int depth = 0;
        while (Monitor.IsEntered(subject))
        {
            Monitor.Exit(subject);
            depth++;
        }

        bool pulsed = control.Wait(() => wait.IsPulsed, milliseconds, $"a pulse of a {subject.GetType()}");
        waits.Remove(wait);
        while (depth-- > 0)
        {
            EnterLock(control, subject);
        }

        return pulsed;
    }

    private static void Pulse(object subject, bool all)
    {
        if (!WaitsForPulse.TryGetValue(subject, out List<PulseWait>? waits))
        {
            return;
        }

        foreach (PulseWait wait in waits)
        {
            if (!wait.IsPulsed)
            {
                wait.IsPulsed = true;
                if (!all)
                {
                    return;
                }
            }
        }
    }

    private sealed class PulseWait
    {
        public bool IsPulsed { get; set; }
    }
}
