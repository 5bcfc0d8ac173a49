using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Coyote.Hooks;

/// <summary>A thread while it runs one operation of a test.</summary>
internal sealed class ScheduleThread(Schedule schedule)
{
    [field: ThreadStatic]
    internal static ScheduleThread? Current
    {
        get;
        set => (field, PatchedRuntime.IsInSchedule) = (value, value is not null);
    }

    internal Schedule Schedule => schedule;

    /// <summary>How often it has entered Coyote's scheduler or a hook. There it takes no steps, and .NET blocks as usual.</summary>
    internal int SchedulerDepth { get; set; }

    internal bool IsInScheduler => SchedulerDepth > 0;

    /// <summary>The number of rewritten static constructors that it is in.</summary>
    internal int Initializers { get; set; }

    /// <summary>Whether it formats the exception for which the schedule fails.</summary>
    internal bool IsReporting { get; set; }

    /// <summary>Whether other threads may run only if this one waits.</summary>
    internal bool IsAtomic => Initializers > 0 || IsReporting || CoyoteInternals.IsSuppressed(schedule.Runtime);

    /// <summary>Whether rewritten code is about to call .NET, and no patched method has been reached since.</summary>
    internal bool IsCalledByUser { get; set; }

    /// <summary>The schedule's count of steps when rewritten code last called a lock or a similar object on this thread.</summary>
    internal int StepOfSynchronization { get; set; } = -1;

    /// <summary>Whether it would be a thread of the pool outside of a schedule.</summary>
    internal bool IsOfPool { get; set; }

    /// <summary>The work item or the timer that it executes, and the target of its callback. A static field may keep them.</summary>
    internal (object? Item, object? Target) Work { get; set; }

    /// <summary>Whether work of the process has queued that item. It may come without the context that says so.</summary>
    internal bool IsForProcess { get; set; }

    /// <summary>The lock for which it waits without a limit, or null.</summary>
    internal object? AwaitedLock { get; set; }

    /// <summary>The locks that it held at its last step, and those that it has entered since.</summary>
    internal List<object> Locks { get; } = [];

    /// <summary>How often it has yielded since it last wrote to memory.</summary>
    internal int Yields { get; set; }

    /// <summary>The rounds that it has spun inside .NET since its last step.</summary>
    internal int SpinsOfDotNet { get; set; }

    internal int NapMilliseconds { get; set; }

    internal bool HasReadClock { get; set; }

    internal Scope EnterScheduler()
    {
        SchedulerDepth++;
        return new Scope(this);
    }

    internal readonly struct Scope(ScheduleThread thread) : IDisposable
    {
        public void Dispose() => thread.SchedulerDepth--;
    }
}
