// Handles the runtime methods that start, block and wake threads. A negative result lets the original method run.
//
// Thread ids are not reused. Thread.GetCurrentProcessorId is constant, and may exceed the number of processors.

using System.Runtime.CompilerServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Posix.Causes;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Makes hosted threads block in the simulator instead of the operating system.</summary>
internal static class ThreadCalls
{
    private const int Unanswered = -1;
    private const int Done = 1;

    private static readonly ConditionalWeakTable<Thread, HostedThread> Started = [];
    private static readonly ConditionalWeakTable<object, HostedProcess> WaitThreads = [];
    private static ThreadControl? s_control;

    public static void Begin(ThreadControl control)
    {
        s_control = control;
        Started.Clear();
        WaitThreads.Clear();
        MonitorWaits.Clear();
    }

    /// <summary>The entry point that the private runtime's hook calls.</summary>
    public static int Answer(int call, object? subject, int milliseconds)
    {
        if ((ThreadCall)call == ThreadCall.EnterMethod)
        {
            UsedInputs.Current?.AddMethod(milliseconds);
            return Done;
        }

        if ((ThreadCall)call == ThreadCall.EnterLock && AnswerUncontended(subject, milliseconds) is { } answer)
        {
            return answer;
        }

        using AllocationMeter.Exclusion excluded = AllocationMeter.Exclude();
        if ((ThreadCall)call == ThreadCall.GetState)
        {
            return (int?)ThreadStates.Of(s_control!, (Thread)subject!) ?? Unanswered;
        }

        return Dispatch(call, subject, milliseconds);
    }

    // Every entry of a monitor comes here. The original method rejects null, and handles a timeout of zero.
    private static int? AnswerUncontended(object? gate, int milliseconds)
    {
        if (gate is not null && milliseconds != 0)
        {
            return MonitorWaits.TryEnter(gate) ? Done : null;
        }

        if (gate is not null)
        {
            MonitorWaits.YieldIfReserved(s_control!, gate);
        }

        return Unanswered;
    }

    private static int Dispatch(int call, object? subject, int milliseconds)
    {
        ThreadControl control = s_control!;
        if ((ThreadCall)call == ThreadCall.Spin)
        {
            // Spinning is skipped: only one thread runs at a time, so nothing could change during the spin.
            Caller.Process?.BusyLoops.OnSpin();
            return 0;
        }

        if (control.Current is not { } process)
        {
            return (ThreadCall)call == ThreadCall.Begin ? BeginThread(subject!) : Unanswered;
        }

        if (process.Observer is { } observer && Caller.Process is not null)
        {
            observer.OnCall(ThreadControl.Self!, (ThreadCall)call, subject, milliseconds);
        }

        switch ((ThreadCall)call)
        {
            case ThreadCall.ChangeTimer when Caller.Process is not null:
                process.Trails.OnTimerSet(subject!, milliseconds);
                return Unanswered;
            case ThreadCall.FireTimer when Caller.Process is not null:
                process.Trails.OnTimerFired(subject!);
                return Unanswered;
            case ThreadCall.CreateException when Caller.Process is not null:
                process.Activity.OnCreated((Exception)subject!);
                process.Trails.OnCreated((Exception)subject!);
                return Unanswered;
            case >= ThreadCall.AskService when Caller.Process?.Observer?.Intercept is { } intercept:
                return intercept((ThreadCall)call, subject) ? Done : Unanswered;
            case ThreadCall.FireTimer or ThreadCall.CreateException or ThreadCall.ReturnFromTimer:
            case >= ThreadCall.UseClock:
                return Unanswered;
            case ThreadCall.Start when subject is Thread thread && thread.ThreadState.HasFlag(ThreadState.Unstarted):
                ThreadControl.Self?.HotPoints.Reset();
                HostedThread adopted = process.Adopt(thread);
                Started.AddOrUpdate(thread, adopted);
                control.Add(adopted, thread);
                return Unanswered;
            case ThreadCall.Begin:
                return BeginThread(subject!);
            case ThreadCall.QueueWork:
                ThreadControl.Self?.HotPoints.Reset();
                HostedThread? worker = milliseconds == 0 && ThreadControl.Self is { Work: not null } ? ThreadControl.Self : null;
                process.Pool.Queue(subject!, isUrgent: milliseconds < 0, worker);
                return Done;
            case ThreadCall.SetTimer:
                process.SetTimer(subject!, (uint)milliseconds);
                return Done;
            default:
                return ThreadControl.Self is { } self
                    ? PoolCalls.Answer(process.Pool, self, (ThreadCall)call, subject, milliseconds)
                        ?? Answer(control, process, self, (ThreadCall)call, subject, milliseconds)
                    : Unanswered;
        }
    }

    private static int Answer(
        ThreadControl control, HostedProcess process, HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        switch (call)
        {
            case ThreadCall.Resume:
                process.Activity.OnResume((Task)subject!, process.Machine.World.Now);
                process.Trails.OnResume((Task)subject!);
                return Unanswered;
            case ThreadCall.Rethrow:
                process.Activity.OnRethrow((Exception)subject!);
                process.Trails.OnRethrow((Exception)subject!);
                return Unanswered;
            case ThreadCall.ContendLock:
                self.ContendedLock = subject;
                return Unanswered;
            case ThreadCall.End:
                control.End(self);
                return Unanswered;
            case ThreadCall.Interrupt:
                control.Find((Thread)subject!)?.IsInterrupted = true;
                return Done;
            case ThreadCall.RegisterWait:
                // Each process gets its own wait threads, which end with it.
                return WaitThreads.GetOrAdd(subject!, process) == process ? Unanswered : 0;
            case ThreadCall.Pulse or ThreadCall.PulseAll when Monitor.IsEntered(subject!):
                MonitorWaits.Pulse(subject!, all: call == ThreadCall.PulseAll);
                return Done;
            case ThreadCall.SwitchInPackage:
                process.Races.ReachInPackage(self, point: milliseconds);
                return Done;
            case ThreadCall.Switch or ThreadCall.ReadCollection or ThreadCall.WriteCollection:
                process.Races.Reach(self, call, subject);
                return Done;
            case ThreadCall.BeginInitializer:
                self.Initializers++;
                self.HotPoints.Activate();
                return Done;
            case ThreadCall.EndInitializer:
                self.Initializers--;
                self.HotPoints.Activate();
                return Done;
            case ThreadCall.Exit:
                Environment.ExitCode = milliseconds;
                process.Statics.RaiseExit();
                process.Exit(Environment.ExitCode);
                return WaitForEnd();
            case ThreadCall.FailFast:
                process.FailFast((string?)subject);
                return WaitForEnd();
            default:
                // The original method rejects an invalid timeout.
                return milliseconds < Timeout.Infinite ? Unanswered : WaitWithTrail(control, self, call, subject, milliseconds);
        }
    }

    private static int WaitWithTrail(ThreadControl control, HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        Trail before = self.Trail;
        self.WokenBy = null;
        int result = Wait(control, call, subject, milliseconds);
        if (self.Actor is not null && call is ThreadCall.Join or ThreadCall.WaitOne or ThreadCall.WaitAny or ThreadCall.WaitAll)
        {
            Array.ForEach(subject as object[] ?? [subject!], static awaited => MemoryCalls.Report(MemoryEvent.Await, awaited));
        }

        if (call == ThreadCall.Sleep && milliseconds > 1)
        {
            self.Trail = before with { HasSlept = true };
        }
        else if (call is not (ThreadCall.Sleep or ThreadCall.EnterLock) && ReferenceEquals(self.Trail, before)
            && self.WokenBy is { HasFailed: true } or { Answer: not null })
        {
            self.Trail = self.WokenBy;
        }

        return result;
    }

    private static int Wait(ThreadControl control, ThreadCall call, object? subject, int milliseconds) => call switch
    {
        ThreadCall.Sleep when milliseconds == 0 => Flag(control.WaitInterruptibly(static () => true, Timeout.Infinite, "time to pass")),
        ThreadCall.Sleep => Flag(control.WaitInterruptibly(static () => false, milliseconds, "time to pass")),
        ThreadCall.Join when Started.TryGetValue((Thread)subject!, out HostedThread? other) =>
            Flag(other.HasEnded || control.WaitInterruptibly(() => other.HasEnded, milliseconds, $"thread '{other.Name}' to end")),
        ThreadCall.WaitForPulse when Monitor.IsEntered(subject!) => Flag(MonitorWaits.WaitForPulse(control, subject!, milliseconds)),
        _ when milliseconds == 0 => Unanswered,
        ThreadCall.EnterLock => Flag(MonitorWaits.Enter(control.WaitInterruptibly, subject!, milliseconds)),
        ThreadCall.WaitOne => Flag(HandleWaits.WaitOne(control, (WaitHandle)subject!, milliseconds)),
        ThreadCall.WaitAny or ThreadCall.WaitAll => HandleWaits.Wait(
            control, subject as WaitHandle[] ?? HandleWaits.Borrow((SafeWaitHandle[])subject!), call == ThreadCall.WaitAll, milliseconds),
        _ => Unanswered,
    };

    private static int WaitForEnd() => Flag(s_control!.Wait(static () => false, Timeout.Infinite, "its process to end"));

    private static int Flag(bool value) => value ? 1 : 0;

    // Runs on the new thread, before its first turn.
    private static int BeginThread(object startHelper)
    {
        if (Started.TryGetValue(Thread.CurrentThread, out HostedThread? self))
        {
            s_control!.Begin(self);
            CoreLibrary.CatchExceptions(startHelper, exception =>
            {
                self.Process!.Fail(exception);
                _ = WaitForEnd();
            });
            self.Allocations.Start();
        }

        return Unanswered;
    }
}
