// A run checks its limits between steps, so it cannot notice a step that loops without an await. One background thread of the process
// therefore watches all runs. It aborts the thread of such a run, which also is the only way to read that thread's stack.

using System.Diagnostics;
using System.Runtime;
using System.Runtime.ExceptionServices;

#pragma warning disable RS0030 // The watchdog is outside the simulation.

namespace SimGraph.Simulation.Kernel;

/// <summary>Ends a run whose step does not end, and finds the line that it executes.</summary>
internal sealed class StepWatchdog : IDisposable
{
    public const string ViolationName = "liveness.endless-step";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    // A loop may catch the exception with which a run refuses a blocking wait. The run has its verdict then, and only has to end.
    private static readonly TimeSpan TimeAfterFailure = TimeSpan.FromSeconds(5);

    private static readonly Lazy<List<StepWatchdog>> Watched = new(StartThread);

    private readonly World _world;
    private readonly int _thread = Environment.CurrentManagedThreadId;
    private readonly CancellationTokenSource _abort = new();
    private (long Turn, WorkLimit Limit)? _step;
    private Violation? _violation;

    private StepWatchdog(World world) => _world = world;

    /// <summary>Executes a run on this thread. Returns null unless one of its steps had to be aborted.</summary>
    public static Violation? Watch(World world, Action run)
    {
        // A debugger may hold a step for any time. An enclosing run, or `simgraph test`, has its own watchdog.
        bool isWatchedAlready = SynchronizationContext.Current is SimulatedTask or EventContext || DotNetCode.IsSimulated;
        if (isWatchedAlready || world.Options.HostsPrograms || Debugger.IsAttached)
        {
            run();
            return null;
        }

        using var watchdog = new StepWatchdog(world);
        return watchdog.Run(run);
    }

    public void Dispose()
    {
        lock (Watched.Value)
        {
            Watched.Value.Remove(this);
        }

        if (_abort.IsCancellationRequested)
        {
            AppDomain.CurrentDomain.FirstChanceException -= OnException;
        }

        _abort.Dispose();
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

    private Violation? Run(Action run)
    {
        lock (Watched.Value)
        {
            Watched.Value.Add(this);
        }

        try
        {
#pragma warning disable SYSLIB0046 // Nothing else ends a loop in the user's code, and the run is lost anyway.
            ControlledExecution.Run(run, _abort.Token);
#pragma warning restore SYSLIB0046
            return null;
        }
        catch (OperationCanceledException) when (_abort.IsCancellationRequested)
        {
            return _violation ?? ViolationAt(place: null, stack: string.Empty);
        }
    }

    private void Check()
    {
        (long turn, Violation? earlier) = (_world.Scheduler.Turn, _world.Violation);
        if (_abort.IsCancellationRequested)
        {
            return;
        }

        if (_step?.Turn != turn || earlier != _violation || Debugger.IsAttached)
        {
            (_step, _violation) = ((turn, new WorkLimit(earlier is null ? _world.Options.StepTimeMax : TimeAfterFailure)), earlier);
        }
        else if (_step.Value.Limit.IsReached())
        {
            AppDomain.CurrentDomain.FirstChanceException += OnException;

            // The abort waits for as long as the thread is in native code.
            _ = _abort.CancelAsync();
        }
    }

    private void OnException(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (thrown.Exception is ThreadAbortException && Environment.CurrentManagedThreadId == _thread && _violation is null)
        {
            var call = OutsideCall.Find();
            _violation = ViolationAt(call.Place, $" Stack:\n{call.Stack}");
        }
    }

    private Violation ViolationAt(string? place, string stack) => new(
        ViolationClass.Liveness,
        ViolationName,
        $"a step of {_world.DescribeRunner()} has computed for {_world.Options.StepTimeMax.TotalSeconds:0.##} s without waiting"
            + $"{(place is null ? string.Empty : $": {place}")}. An await of a completed task does not let other work run.{stack}",
        _world.Scheduler.Steps,
        _world.Now);
}
