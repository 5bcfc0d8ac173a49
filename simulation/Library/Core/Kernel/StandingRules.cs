// A mistake that only wastes work, or that a client's retry hides, passes every check of results. These rules need no model and no
// knowledge of the workload, so they hold in every run:
//
// - A stop can interrupt each wait. A program that returns has released what it took, and has answered what it accepted.
// - A task pauses between the attempts of a call that keeps failing.
// - While a process gets no input, because it is idle or cut off, none of its tasks spins on a timer.
//
// The first rule needs the reports of MachineOptions.ReportsObligations; for other programs, the StopPolicy checks what is left. Those also
// get wider limits: a batch of calls that all fail looks like a retry, ordinary code polls every millisecond, and a scenario may model a
// computation or a paced sender with very short delays.

namespace SimGraph.Simulation.Kernel;

/// <summary>Checks the rules for one process.</summary>
internal sealed class StandingRules(Machine machine) : StopObligations(machine)
{
    // A call that takes no time cannot overlap another, so a large batch of them looks like a retry. A real retry never ends.
    private const int InstantFailuresMax = 20_000;

    private readonly Dictionary<SimulatedTask, (int Count, long LastAt)> _wakeUps = [];
    private readonly bool _isTight = machine.Options.ReportsObligations;
    private long _countedSince;
    private long _occasions;
    private (CallSeries? Series, long WaitedTicks) _justEnded;

    // A process without a network contains its own clients, whose timers are its input.
    private bool _usesNetwork;

    /// <summary>The number of its timers that have fired, its calls that have ended, and the pieces of data that it has received.</summary>
    public long Activity { get; private set; }

    private int FailuresWithoutPauseMax => _isTight ? 100 : 2_000;

    /// <summary>For each task. The tight limit refuses a loop that polls every millisecond.</summary>
    private (int Count, int Seconds) WakeUpsWithoutInputMax => _isTight ? (900, 1) : (100_000, 10);

    private long Now => Machine.World.Scheduler.NowTicks;

    /// <summary>Returns the series that a connect, a lookup or a call of the disk continues if it begins now; null for none.</summary>
    public CallSeries? CallBegins() => _justEnded.WaitedTicks == Machine.World.Scheduler.WaitedTicks ? _justEnded.Series : null;

    public CallSeries? Connects()
    {
        _usesNetwork = true;
        return CallBegins();
    }

    /// <param name="series">The result of <see cref="CallBegins"/>.</param>
    /// <param name="task">The task that has begun the call.</param>
    /// <param name="call">What a retry has in common with it: the kind of call, and its file or address.</param>
    /// <param name="begunAt">When it began, in ticks.</param>
    /// <param name="failure">The reason if it has failed.</param>
    public void CallEnds(CallSeries? series, SimulatedTask? task, (Type Kind, string? Target) call, long begunAt, Exception? failure)
    {
        NoteInput();
        Count(series, task, call, begunAt, failure, FailuresWithoutPauseMax);
    }

    /// <summary>Counts the opening of a file that needs no disk, as that of a missing one. Returns whether the run has failed.</summary>
    public bool OpensAtOnce(SimulatedTask task, string path, Exception? failure) =>
        Count(CallBegins(), task, (typeof(File), path), Now, failure, InstantFailuresMax) && Machine.World.Violation is not null;

    /// <summary>The lookup of a name is neither a pause nor a fallback, although a timer simulates its latency.</summary>
    public void LookupEnds(CallSeries? series, bool hasUsedTimer)
    {
        _occasions -= hasUsedTimer ? 1 : 0;
        Continue(series);
    }

    /// <summary>Lets the next call continue a series.</summary>
    public void Continue(CallSeries? series)
    {
        if (series is not null)
        {
            _justEnded = (series, Machine.World.Scheduler.WaitedTicks);
        }
    }

    public void Receives()
    {
        _usesNetwork = true;
        NoteOccasion();
        NoteInput();
    }

    /// <summary>Its data has arrived, so it is neither cut off nor idle. The tight rule also refuses a loop that only sends.</summary>
    public void Delivers()
    {
        if (!_isTight)
        {
            _wakeUps.Clear();
        }
    }

    /// <param name="task">The task that has created the timer.</param>
    /// <param name="armedAt">When it was set, in ticks. Timers that run side by side are not a loop.</param>
    public void TimerFires(SimulatedTask? task, long armedAt)
    {
        Activity++;
        NoteOccasion();
        if (task is null || !_usesNetwork)
        {
            return;
        }

        (int countMax, int seconds) = WakeUpsWithoutInputMax;
        if (_wakeUps.Count == 0 || Now - _countedSince >= seconds * TimeSpan.TicksPerSecond)
        {
            _countedSince = Now;
            _wakeUps.Clear();
        }

        (int count, long lastAt) = _wakeUps.GetValueOrDefault(task);
        if (armedAt >= lastAt)
        {
            _wakeUps[task] = (++count, Now);
        }

        if (count > countMax)
        {
            _wakeUps.Remove(task);
            FailUnlessAccepted(
                task, "liveness.busy-without-input",
                $"{Machine.Name} gets no input from its network or its disk, but task {task.Path} wakes more than {countMax} times in "
                    + $"{seconds} s");
        }
    }

    /// <summary>Names the live task that has taken the most steps for its age.</summary>
    public string DescribeBusiest()
    {
        SimulatedTask? busiest = Machine.Process?.Ledger.Snapshot().Select(static entry => entry.Task).OfType<SimulatedTask>()
            .MaxBy(task => task.Steps.Count / (double)(TimeSpan.TicksPerSecond + Now - task.Steps.FirstAt));
        return $"its busiest task is {busiest?.Path ?? "unknown"}";
    }

    /// <summary>Returns whether the call has failed too often.</summary>
    private bool Count(CallSeries? series, SimulatedTask? task, (Type Kind, string? Target) call, long begunAt, Exception? failure, int max)
    {
        series ??= failure is null ? null : new CallSeries(allowsFallback: !_isTight);
        long occasions = _isTight ? 0 : _occasions;
        if (task is null || series is null || series.Add((task.Path, call.Kind, call.Target), begunAt, Now, occasions, failure) <= max)
        {
            Continue(series);
            return false;
        }

        _justEnded = default;
        FailUnlessAccepted(
            task, "liveness.busy-retry",
            $"task {task.Path} on {Machine.Name} has repeated a call {max} times without a pause: {failure!.Message}");
        return true;
    }

    /// <summary>Wasted work harms no later check, so the run continues if the scenario accepts the rule or this finding.</summary>
    private void FailUnlessAccepted(SimulatedTask task, string rule, string message)
    {
        if (!Machine.World.Findings.Accepts(rule))
        {
            Machine.World.FailUnlessAccepted(new(ViolationClass.Liveness, rule, message) { Machine = Machine.Name, Task = task.Path });
        }
    }

    private void NoteOccasion() => (_justEnded, _occasions) = (default, _occasions + 1);

    private void NoteInput()
    {
        Activity++;
        _wakeUps.Clear();
    }
}
