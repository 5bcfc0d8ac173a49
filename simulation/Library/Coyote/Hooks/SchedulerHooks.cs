using SimGraph.Coyote.Hooks.Patched;

namespace SimGraph.Coyote.Hooks;

/// <summary>What Coyote's runtime tells the schedule. The build adds the calls (CoyoteRewriter/ThreadHooks.cs).</summary>
internal static class SchedulerHooks
{
    /// <summary>Replaces the call that gives the thread of an operation Coyote's context. A server has none, and so has a test.</summary>
    public static void BeginOperation(SynchronizationContext? context)
    {
        Schedule? schedule = Schedule.Latest is { } latest && latest.Runtime == CoyoteInternals.RuntimeOfThread ? latest : null;
        SynchronizationContext.SetSynchronizationContext(schedule is null ? context : null);
        if (schedule is null)
        {
            return;
        }

        NativeThreads.AddCurrent();
        ScheduleCall.Install();
        schedule.AddOperation();
        ScheduleThread.Current = new ScheduleThread(schedule);
    }

    public static void EndOperation()
    {
        if (ScheduleThread.Current is { } thread)
        {
            ScheduleThread.Current = null;
            ScheduleLocks.Abandon(thread);
            try
            {
                thread.Schedule.RemoveOperation();
            }
            catch (ThreadInterruptedException)
            {
                // The schedule has ended, and so does this thread.
            }
        }
    }

    /// <summary>Receives the exception that ends an operation. Coyote formats the result after that end.</summary>
    public static Exception FailOperation(Exception exception) =>
        exception is not ThreadInterruptedException && ScheduleThread.Current is { Schedule.IsRunning: true }
            ? FailureText.Freeze(exception) : exception;

    public static void EnterScheduler(bool takesLock) => ScheduleThread.Current?.SchedulerDepth += takesLock ? 1 : 0;

    public static void LeaveScheduler(bool tookLock) => ScheduleThread.Current?.SchedulerDepth -= tookLock ? 1 : 0;

    /// <summary>Coyote recognizes its threads by their names, which the code under test may change.</summary>
    public static bool IsControlled(Thread thread) => ScheduleThread.Current is not null && thread == Thread.CurrentThread;

    /// <summary>Returns false if Coyote must not switch threads here.</summary>
    /// <param name="isContinuation">Whether the step only follows the queueing of a continuation.</param>
    public static bool BeginStep(bool isContinuation)
    {
        if (ScheduleThread.Current is not { Schedule.IsRunning: true } thread)
        {
            return true;
        }

        // .NET queues continuations while it holds real locks, as in a bounded channel. The next shared access has a step of its own.
        if (isContinuation)
        {
            return false;
        }

        thread.Schedule.BeginStep(thread);
        return true;
    }
}
