using Microsoft.Coyote.Runtime;
using SimGraph.Coyote.Hooks.Patched;
using SimGraph.Coyote.Platform;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Coyote.Hooks;

/// <summary>What the hooks know about one schedule of a test. Its threads run one at a time, so its parts need no locks.</summary>
internal sealed class Schedule
{
    /// <summary>How Coyote begins its report of a deadlock.</summary>
    internal const string Deadlock = "Deadlock detected.";

    private const int UnwindingMillisecondsMax = 3000;

    private readonly object _gate = new();
    private int _operations;

    private Schedule(CoyoteClock clock, ulong seed, CoyoteTestOptions options)
    {
        Runtime = CoyoteInternals.RuntimeOfThread!;
        RuntimeLock = CoyoteInternals.LockOf(Runtime);
        Random = new InterceptedRandom(seed, () => Steps);
        Time = new ScheduleTime(this, clock, seed, options);
        (Timers, Waits, Locks, Handles, Threads, Classes) = (new(this), new(this), new(this), new(this), new(this), new(this));
        ((ICoyoteRuntime)Runtime).OnFailure += _ => IsRepeatable &= !Classes.IsInitializing;
        ((ICoyoteRuntime)Runtime).OnFailure += NoteDeadlock;
    }

    /// <summary>Static, because rewritten code and Coyote have no other way to it. Tests run one at a time.</summary>
    internal static Schedule? Latest { get; private set; }

    /// <summary>Coyote's runtime of this schedule.</summary>
    internal object Runtime { get; }

    internal object RuntimeLock { get; }

    /// <summary>False while the threads of an ended schedule run their finally blocks.</summary>
    internal bool IsRunning => CoyoteInternals.IsRunning(Runtime);

    internal int Steps { get; private set; }

    /// <summary>False if it has hung, or if its failure has interrupted a static constructor.</summary>
    internal bool IsRepeatable { get; set; } = true;

    /// <summary>The threads and the async methods that wait in its deadlock, if it has ended with one.</summary>
    internal object[] Deadlocked { get; private set; } = [];

    internal InterceptedRandom Random { get; }

    internal ScheduleTime Time { get; }

    internal ScheduleTimers Timers { get; }

    internal ScheduleWaits Waits { get; }

    internal ScheduleLocks Locks { get; }

    internal ScheduleHandles Handles { get; }

    internal ScheduleThreads Threads { get; }

    internal ScheduleClasses Classes { get; }

    internal ScheduleTasks Tasks { get; } = new();

    internal ScheduleStatics Statics => field ??= new(this);

    internal HiddenFailures Hidden { get; } = new();

    /// <summary>Call it in the first operation of each schedule.</summary>
    /// <param name="clock">The clock of its platform.</param>
    /// <param name="seed">Decides its random numbers and stalls.</param>
    /// <param name="options">Those of the test.</param>
    internal static Schedule Begin(CoyoteClock clock, ulong seed, CoyoteTestOptions options)
    {
        Latest?.WaitForThreads();
        Latest = new Schedule(clock, seed, options);
        StepLog.Begin(Latest.Runtime);
        CollectionCalls.Begin();
        AccessWatch.Stop();
        SchedulerHooks.BeginOperation(SynchronizationContext.Current);
        return Latest;
    }

    /// <summary>Whether a stall explains the failure of this schedule, which is then no finding.</summary>
    internal bool Excuses(string report) => IsRepeatable && !Locks.HasDeadlock && !Time.HasExceededStall && (Time.HasLongStall
        ? !Hidden.HasMistakeIn(report)
        : Time.Stalled > Time.LongestStall / ScheduleWaits.StallsPerLimit
            && report.Split('\n')[0].Contains($"{typeof(TimeoutException)}: ", StringComparison.Ordinal));

    internal void BeginStep(ScheduleThread thread)
    {
        Steps++;
        Locks.Update(thread);
        Waits.Count(thread);
    }

    /// <summary>Coyote ends the threads of a schedule with this exception, but only when they block.</summary>
    internal void ThrowIfEnded()
    {
        if (!IsRunning)
        {
            throw new ThreadInterruptedException();
        }
    }

    internal void AddOperation() => Interlocked.Increment(ref _operations);

    internal void RemoveOperation()
    {
        if (Interlocked.Decrement(ref _operations) == 0)
        {
            lock (_gate)
            {
                Monitor.PulseAll(_gate);
            }
        }
    }

    // The threads unwind after the failure, and that ends their async methods.
    private void NoteDeadlock(Exception failure)
    {
        if (failure.Message.StartsWith(Deadlock, StringComparison.Ordinal))
        {
            Deadlocked =
            [
                .. Waits.Blocked,
                .. Tasks.All.Select(static task => WaitingMethod.Of(task, owner: null)).OfType<WaitingMethod>()
                    .Where(static method => !BlockedThread.IsOfEngine(method.Method)).Reverse(),
            ];
        }
    }

    // Their finally blocks may still hold or change static state. The limit is for a thread that never ends.
    private void WaitForThreads()
    {
        lock (_gate)
        {
            if (Volatile.Read(ref _operations) > 0)
            {
                Monitor.Wait(_gate, UnwindingMillisecondsMax);
            }
        }
    }
}
