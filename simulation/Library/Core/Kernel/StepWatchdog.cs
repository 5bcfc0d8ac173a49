// A run checks its limits between steps, so it cannot notice a step that loops without waiting. One background thread of the process
// therefore watches all runs.
//
// No thread can read the stack of another, and to abort a thread crashes the runtime at random. So the watchdog only marks the step. On a
// patched runtime, its next await or other intercepted call throws, which gives its line and usually ends it. If the step goes on, a
// campaign takes the verdict from here and abandons the thread. That verdict names the methods that are known to be running.

using System.Diagnostics;
using SimGraph.Simulation.Kernel.Interception;

#pragma warning disable RS0030 // The watchdog is outside the simulation.

namespace SimGraph.Simulation.Kernel;

/// <summary>Fails a run whose step does not end.</summary>
internal sealed class StepWatchdog : IDisposable
{
    public const string ViolationName = "liveness.endless-step";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    // How long a step may go on after its run has failed. A loop may catch the exception with which a run refuses a call.
    private static readonly TimeSpan TimeAfterFailure = TimeSpan.FromSeconds(5);

    private static readonly Lazy<List<StepWatchdog>> Watched = new(StartThread);

    private readonly World _world;
    private readonly Thread _thread = Thread.CurrentThread;
    private (long Turn, bool HasFailed, WorkLimit Limit)? _step;
    private volatile Violation? _overdue;
    private bool _isStuck;
    private volatile int _pauses;

    private StepWatchdog(World world) => _world = world;

    /// <summary>Occurs on the thread of the watchdog when a step has exceeded its time.</summary>
    public event Action? Expired;

    /// <summary>The verdict on a step that has exceeded its time; null if none has.</summary>
    public Violation? Overdue => _overdue;

    /// <summary>Watches the run of this thread until the result is disposed.</summary>
    /// <returns>Null if a step may take any time, or if an enclosing run or <c>simgraph test</c> watches the thread.</returns>
    public static StepWatchdog? Watch(World world)
    {
        if (SynchronizationContext.Current is SimulatedTask or EventContext || DotNetCode.IsSimulated || world.Options.HostsPrograms)
        {
            return null;
        }

        var watchdog = new StepWatchdog(world);
        lock (Watched.Value)
        {
            Watched.Value.Add(watchdog);
        }

        return watchdog;
    }

    /// <summary>Returns the verdict on the run of a thread whose step cannot be ended; null for other threads.</summary>
    public static Violation? FindStuckRun(Thread thread)
    {
        lock (Watched.Value)
        {
            return Watched.Value.Find(one => one._thread == thread && one._isStuck)?.Verdict();
        }
    }

    /// <summary>Returns where the run of another thread is now; null if that thread has no watched run.</summary>
    public static Position? PositionOf(Thread thread)
    {
        lock (Watched.Value)
        {
            return Watched.Value.Find(one => one._thread == thread) is { _world: var world } watchdog
                ? new Position(world.Scheduler.Steps, world.Now, world.DescribeRunner(), watchdog.RunningMethods()) : null;
        }
    }

    /// <summary>Returns how many steps the run of another thread has made so far; 0 if that thread has no watched run.</summary>
    public static long StepsOf(Thread thread)
    {
        lock (Watched.Value)
        {
            return Watched.Value.Find(one => one._thread == thread)?._world.Scheduler.Steps ?? 0;
        }
    }

    /// <summary>Fails the run with the line of the caller, if its step has exceeded its time. Call it on the run's thread.</summary>
    /// <exception cref="InvalidOperationException">The step has exceeded its time.</exception>
    public void Interrupt()
    {
        if (_overdue is not null && _world.Violation is null)
        {
            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            var call = OutsideCall.Find();
            Violation violation = ViolationAt(call.Place);
            _world.Fail(violation with { Message = $"{violation.Message} Stack:\n{call.Stack}" });
            throw new InvalidOperationException(_world.Violation!.Message);
        }
    }

    /// <summary>Lets the step prepare what all runs need, which may take any time, until the result is disposed.</summary>
    public IDisposable Pause() => new Paused(this);

    public void Dispose()
    {
        lock (Watched.Value)
        {
            Watched.Value.Remove(this);
        }
    }

    private static List<StepWatchdog> StartThread()
    {
        List<StepWatchdog> watched = [];
        void CheckForever()
        {
            while (true)
            {
                Thread.Sleep(Interval);
                lock (watched)
                {
                    watched.ForEach(static one => one.Check());
                }
            }
        }

        new Thread(CheckForever) { Name = "simgraph.watchdog", IsBackground = true }.UnsafeStart();
        return watched;
    }

    private void Check()
    {
        (long turn, bool hasFailed) = (_world.Scheduler.Turn, _overdue is not null || _world.Violation is not null);
        if (_step is not { } step || (step.Turn, step.HasFailed) != (turn, hasFailed) || Debugger.IsAttached || _pauses > 0)
        {
            _step = (turn, hasFailed, new WorkLimit(hasFailed ? TimeAfterFailure : _world.Options.StepTimeMax));
        }
        else if (!hasFailed && step.Limit.IsReached())
        {
            _overdue = ViolationAt(RunningMethods());
            _world.Scheduler.Halt();
            Expired?.Invoke();
        }
        else if (hasFailed && !_isStuck && step.Limit.IsReached())
        {
            // A run outside a campaign cannot return, so this line is all that its user gets.
            _isStuck = true;
            Console.Error.WriteLine($"SimGraph cannot end the run of seed {_world.Options.Seed}: {Verdict().Message}");
        }
    }

    private string? RunningMethods() => _world.Scheduler.Current?.Incarnation.AsyncMethods.DescribeRunning();

    private Violation Verdict() => _world.Violation ?? _overdue!;

    private Violation ViolationAt(string? place) => new(
        ViolationClass.Liveness,
        ViolationName,
        $"a step of {_world.DescribeRunner()} has run for {_world.Options.StepTimeMax.TotalSeconds:0.##} s without an await that waits"
            + $"{(place is null ? string.Empty : $": {place}")}. An await of a completed task does not let other work run.",
        _world.Scheduler.Steps,
        _world.Now);

    private sealed class Paused : IDisposable
    {
        private readonly StepWatchdog _watchdog;

        public Paused(StepWatchdog watchdog) => (_watchdog = watchdog)._pauses++;

        public void Dispose() => _watchdog._pauses--;
    }

    /// <summary>The current step of a run, with its task and machine, and the methods that are known to be running.</summary>
    internal sealed record Position(long Step, TimeSpan At, string Runner, string? Methods);
}
