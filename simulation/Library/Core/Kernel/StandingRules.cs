// A mistake that only wastes work, or that a client's retry hides, passes every check of results. These rules need no model and no
// knowledge of the workload, so they hold in every run:
//
// - A stop can interrupt each wait. A program that returns has released what it took, and has answered what it accepted.
// - A task pauses between the attempts of a call that keeps failing.
// - While a process gets no input, because it is idle or cut off, none of its tasks spins on a timer.
//
// The first rule needs the reports of MachineOptions.ReportsObligations; for other programs, the StopRule checks what is left. Those also
// get wider limits: a batch of calls that all fail looks like a retry, ordinary code polls every millisecond, and a scenario may model a
// computation or a paced sender with very short delays.

using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Kernel;

/// <summary>Checks the rules for one process.</summary>
internal sealed class StandingRules(Machine machine) : StopObligations(machine)
{
    // By the path of the task, because a retry may start a new task for each attempt.
    private readonly Dictionary<string, Attempts> _failing = new(StringComparer.Ordinal);
    private readonly Dictionary<SimulatedTask, (int Count, long LastAt)> _wakeUps = [];
    private readonly bool _isTight = machine.Options.ReportsObligations;
    private long _countedSince;

    // A process without a network contains its own clients, whose timers are its input.
    private bool _usesNetwork;

    /// <summary>The number of its timers that have fired, its calls that have ended, and the pieces of data that it has received.</summary>
    public long Activity { get; private set; }

    private int FailuresWithoutPauseMax => _isTight ? 100 : 2_000;

    /// <summary>For each task. The tight limit refuses a loop that polls every millisecond.</summary>
    private (int Count, int Seconds) WakeUpsWithoutInputMax => _isTight ? (900, 1) : (100_000, 10);

    private long Now => Machine.World.Scheduler.NowTicks;

    /// <summary>A task begins a connect or a call of the disk. If time has passed since its last call ended, it has paused.</summary>
    public void CallBegins(SimulatedTask? task)
    {
        if (_failing.Count > 0 && task is not null && _failing.TryGetValue(task.Path, out Attempts? attempts) && attempts.EndedAt != Now)
        {
            _failing.Remove(task.Path);
        }
    }

    public void Connects(SimulatedTask? task)
    {
        _usesNetwork = true;
        CallBegins(task);
    }

    /// <param name="task">The task that has begun the call.</param>
    /// <param name="call">What a retry has in common with it: the kind of call, and its file or address.</param>
    /// <param name="begunAt">When it began, in ticks.</param>
    /// <param name="failure">The reason if it has failed.</param>
    public void CallEnds(SimulatedTask? task, (Type Kind, string? Target) call, long begunAt, Exception? failure)
    {
        NoteInput();
        if (task is null || (failure is null && _failing.Count == 0))
        {
            return;
        }

        if (failure is not null && !_failing.ContainsKey(task.Path))
        {
            _failing.Add(task.Path, new Attempts(allowsFallback: !_isTight));
        }

        if (_failing.GetValueOrDefault(task.Path)?.Add(call, begunAt, Now, failure) > FailuresWithoutPauseMax)
        {
            _failing.Remove(task.Path);
            FailUnlessAccepted(
                task, "liveness.busy-retry",
                $"task {task.Path} on {Machine.Name} has repeated a call {FailuresWithoutPauseMax} times without a pause: "
                    + failure!.Message);
        }
    }

    public void Receives()
    {
        _usesNetwork = true;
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

    /// <summary>Wasted work harms no later check, so the run continues if the scenario accepts the rule or this finding.</summary>
    private void FailUnlessAccepted(SimulatedTask task, string rule, string message)
    {
        if (!Machine.World.Findings.Accepts(rule))
        {
            Machine.World.FailUnlessAccepted(new(ViolationClass.Liveness, rule, message) { Machine = Machine.Name, Task = task.Path });
        }
    }

    private void NoteInput()
    {
        Activity++;
        _wakeUps.Clear();
    }

    /// <summary>The calls of one task since its last pause.</summary>
    /// <param name="allowsFallback">Whether a task may ask for an absent server or file each time before it uses another.</param>
    private sealed class Attempts(bool allowsFallback)
    {
        private readonly Dictionary<(Type Kind, string? Target), (int Count, long LastAt)> _failures = [];
        private readonly HashSet<(Type Kind, string? Target)> _endedByFallback = [];

        public long EndedAt { get; private set; }

        /// <summary>Returns how often the call has failed in a row. One that overlaps the last failure is no retry of it.</summary>
        public int Add((Type Kind, string? Target) call, long begunAt, long now, Exception? failure)
        {
            EndedAt = now;
            if (failure is null)
            {
                _failures.Remove(call);
                foreach ((Type Kind, string? Target) earlier in _endedByFallback)
                {
                    _failures.Remove(earlier);
                }

                _endedByFallback.Clear();
                return 0;
            }

            // The retry of a failed write also has calls that succeed, such as the opening of its file.
            if (allowsFallback && failure is not DiskException { Error: DiskError.Full or DiskError.InputOutput })
            {
                _endedByFallback.Add(call);
            }

            (int count, long lastAt) = _failures.GetValueOrDefault(call);
            if (begunAt >= lastAt)
            {
                _failures[call] = (++count, now);
            }

            return count;
        }
    }
}
