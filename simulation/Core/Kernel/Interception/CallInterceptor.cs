// On a patched runtime, the thread pool, the timers, the clocks, the random numbers and HttpClient of .NET belong to the run that has the
// thread. Every API of these kinds ends in a few private methods, so code in packages and in the shared framework needs no change. For
// example, Task.Delay, CancelAfter and HttpClient.Timeout all end in TimerQueueTimer.Change.
//
// An answer of null lets the patched method continue as usual. Any other answer is its result. HookedMethod, in the patcher, lists the
// arguments of each call.

using System.Diagnostics;
using SimGraph.Simulation.Kernel.Tasks;

#pragma warning disable RS0030 // This class implements the calls that simulated code must otherwise avoid.

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Answers the calls that the code of one run makes to .NET.</summary>
internal sealed class CallInterceptor(World world, TaskTracker tasks)
{
    // Much code takes a timestamp of zero for "not set".
    private const long TicksAtStart = TimeSpan.TicksPerHour;

    // The clock stands still within a step. Code that polls it would never end, so after this many readings each one takes 100 ns,
    // about as long as a real one. After a million, each takes longer.
    private const int FreeReadings = 1000;
    private const int ReadingsPerTick = 1_000_000;

    private static readonly object Done = true;

    private readonly PoolSteps _pool = new(world, tasks);
    private readonly InterceptedTimers _timers = new();
    private readonly InterceptedRandom _random = new(world.Options.Seed, () => world.Scheduler.Turn);
    private readonly InlineContinuations _continuations = new(world, tasks);
    private readonly List<object?> _heldWeakly = [];
    private InterceptedHttp? _http;
    private (long Turn, int Count) _readings;

    /// <summary>Answers the calls of this thread until the result is disposed.</summary>
    public IDisposable Begin()
    {
        var session = new Session(PatchedRuntime.Use(Receive));
        InterceptedRandom.SeedActivityIds();
        return session;
    }

    private object? Receive(int call, object? first, object? second, object? third)
    {
        world.Watchdog?.Interrupt();
        return Answer((InterceptedCall)call, first, second, third);
    }

    private object? Answer(InterceptedCall call, object? first, object? second, object? third) => call switch
    {
        InterceptedCall.EndAwait => null,
        InterceptedCall.QueueWork => Queue(first!),
        InterceptedCall.TakeBackWork => _pool.TryTakeBack((Task)first!),

        // The second argument says whether .NET may run the continuation inline.
        InterceptedCall.Resume => second is true && _continuations.TryRun(first!) ? Done : null,
        InterceptedCall.ResumeInContext => second is true && _continuations.TryRunInContext(first!) ? Done : null,
        InterceptedCall.DeleteTimer => _timers.Delete(first!),
        InterceptedCall.HoldTimer or InterceptedCall.HoldWeakly => Hold(call, first),
        InterceptedCall.GetVariable => InterceptedTimers.VariableOf((string?)first),

        // A host reads its settings from the current folder, which differs between test runners and the commands.
        InterceptedCall.GetFolder => PatchedRuntime.OutputFolder,
        InterceptedCall.FailTask => NoteFailure(first as Exception),
        InterceptedCall.StartThread or InterceptedCall.Sleep or InterceptedCall.CreateHandle or InterceptedCall.OpenFile
            or InterceptedCall.ChangeFile or InterceptedCall.CreateFolder or InterceptedCall.SendBlocking =>
            RealResources.Check(world, call, first, second),
        _ => world.CallingProcess is { } process ? AnswerFor(process, call, first, second, third) : null,
    };

    private object? AnswerFor(Incarnation process, InterceptedCall call, object? first, object? second, object? third) => call switch
    {
        InterceptedCall.ChangeTimer => _timers.Change(process, first!, (uint)second!, (uint)third!),
        InterceptedCall.GetUtcNow => ClockOf(process).WallTime.UtcDateTime,
        InterceptedCall.GetTimestamp => TicksOf(process) * (Stopwatch.Frequency / TimeSpan.TicksPerSecond),
        InterceptedCall.GetTickCount => (object)(int)(TicksOf(process) / TimeSpan.TicksPerMillisecond),
        InterceptedCall.GetTickCount64 => TicksOf(process) / TimeSpan.TicksPerMillisecond,
        InterceptedCall.NewGuid => _random.NextGuid(),
        InterceptedCall.NextNumber => _random.Next(InterceptedCall.NextNumber),
        InterceptedCall.FillNumbers => _random.FillSpanAt((nint)first!),
        InterceptedCall.FillSecret => _random.Fill((nint)first!, (int)second!),
        InterceptedCall.SendRequest => (_http ??= new()).Send(process, first!, second!, (CancellationToken)third!),
        InterceptedCall.DisposeHandler => _http?.Close(process, first!),
        InterceptedCall.ExitProcess => throw world.Exit(process, $"Environment.Exit({first})", isClean: first is 0),
        InterceptedCall.FailFast => throw world.Exit(process, $"Environment.FailFast(\"{first}\")", isClean: false),
        _ => throw new UnreachableException(),
    };

    private object Queue(object item)
    {
        Task? resumed = TaskInternals.TaskResumedBy(item);
        if (resumed is not null && tasks.IsOfOutside(resumed))
        {
            // The run has woken an ordinary method, such as the reader of a log that all tests share. It must keep real time.
            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            ThreadPool.UnsafeQueueUserWorkItem(LocalPoolQueue.Execute, item, preferLocal: false);
        }
        else
        {
            _pool.Schedule(item, resumed);
        }

        return Done;
    }

    // The moment of a garbage collection is not part of a run, so nothing may show it: no timer is finalized, and no weak reference breaks.
    private object? Hold(InterceptedCall call, object? target)
    {
        if (call == InterceptedCall.HoldWeakly)
        {
            _heldWeakly.Add(target);
        }
        else
        {
#pragma warning disable CA1816 // The object is the runtime's.
            GC.SuppressFinalize(target!);
#pragma warning restore CA1816
        }

        return null;
    }

    private object? NoteFailure(Exception? exception)
    {
        if (exception is not (null or OperationCanceledException) && world.Scheduler.Current is { } task)
        {
            tasks.Unobserved.Suspect(exception, task);
        }

        return null;
    }

    private long TicksOf(Incarnation process) => TicksAtStart + ClockOf(process).MonotonicTicks;

    private MachineClock ClockOf(Incarnation process)
    {
        long turn = world.Scheduler.Turn;
        _readings = (turn, _readings.Turn == turn ? _readings.Count + 1 : 1);
        if (_readings.Count > FreeReadings)
        {
            world.Scheduler.Elapse(1 + (_readings.Count / ReadingsPerTick));
        }

        return process.Machine.Clock;
    }

    private sealed class Session(PatchedRuntime.Scope hook) : IDisposable
    {
        public void Dispose()
        {
            hook.Dispose();
            InterceptedRandom.SeedActivityIds();
        }
    }
}
