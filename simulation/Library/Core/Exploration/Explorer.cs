// Runs many cases on many threads. Each run is single-threaded and owns its thread from start to finish, so the threads share only the
// queue and the counters, under one lock. The calling thread supervises them: it aborts runs that must stop, and does not wait for a run
// that loops forever within a step. Such a background thread is abandoned, and the campaign fails with its seed.
//
// A limit on time only stops new runs. The runs that outlast it are the likeliest to hang, so each continues until it has a verdict.
//
// Several scenarios share a campaign run by run: a free thread takes the one that has had the least of its share. Turns of one scenario at
// a time would leave threads idle at the end of each turn, and would compile the scenarios one after the other.

using System.Diagnostics;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>A campaign: explores a scenario over a range of seeds. An instance runs only once.</summary>
public sealed class Explorer
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(50);

    private readonly object _gate = new();
    private readonly IReadOnlyList<CampaignPart> _parts;
    private readonly ExplorerOptions _options;
    private readonly Stopwatch _clock = new();
    private readonly Dictionary<string, long> _counters = new(StringComparer.Ordinal);
    private readonly List<(CampaignRun Run, CampaignPart Part)> _running = [];
    private SearchClock? _searchClock;
    private ulong _lastSeed;
    private long _runs;
    private long _steps;
    private long _faults;
    private long _violations;
    private TimeSpan _virtualTime;
    private TimeSpan _chargedUntil;
    private bool _closed;

    /// <param name="scenario">The scenario to run.</param>
    /// <param name="options">The campaign options, which are validated here.</param>
    public Explorer(IScenario scenario, ExplorerOptions options)
        : this(scenario, options, source: null)
    {
    }

    /// <summary>Runs the cases of a source in place of consecutive seeds. <see cref="ExplorerOptions.Seeds"/> limits them.</summary>
    internal Explorer(IScenario scenario, ExplorerOptions options, ICaseSource? source)
        : this([new CampaignPart(scenario, options, source)], options)
    {
    }

    /// <summary>Runs several scenarios within the same limits of time. They start in this order, and each gets at least one run.</summary>
    internal Explorer(IReadOnlyList<CampaignPart> parts, ExplorerOptions options)
    {
        _parts = parts;
        _options = options;
        _lastSeed = options.FromSeed;
    }

    /// <summary>The current progress. May be read on any thread.</summary>
    internal CampaignProgress Progress
    {
        get
        {
            lock (_gate)
            {
                return new CampaignProgress
                {
                    Elapsed = _clock.Elapsed,
                    SearchTime = _searchClock?.Elapsed ?? TimeSpan.Zero,
                    Runs = _runs,
                    Steps = _steps,
                    VirtualTime = _virtualTime,
                    Faults = _faults,
                    Violations = _violations,
                    LastSeed = _lastSeed,
                    Counters = new SortedDictionary<string, long>(_counters, StringComparer.Ordinal),
                };
            }
        }
    }

    /// <summary>Called on the thread of <see cref="Run"/> at short intervals and after the last run, while the source is idle.</summary>
    internal Action? Watcher { get; init; }

    private bool IsMix => _parts.Count > 1;

    private bool HasFailed => _parts.Any(static part => part.HasFailed);

    private bool IsStartingUp => _parts.Any(static part => !part.HasCompletedRun);

    /// <summary>Runs the campaign to its end. Cancellation ends it promptly and returns a report of the work so far.</summary>
    public CampaignReport Run(CancellationToken cancellation) => RunParts(cancellation).Single();

    /// <summary>Returns a report for each part. Their times add up to those of the campaign.</summary>
    internal CampaignReport[] RunParts(CancellationToken cancellation)
    {
        if (_clock.IsRunning)
        {
            throw new InvalidOperationException("a campaign runs once");
        }

        lock (_gate)
        {
            _clock.Start();
            _searchClock = new SearchClock(_options.Clock, _options.StartUpMax);
            _searchClock.BeginStartUp();
        }

        var cpu = new CpuClock(_options.CountsChildProcesses);
        var threads = new ParallelRunner(_options.Jobs, () => RunNext(cpu, cancellation));
        bool hasEnded = false;
        try
        {
            while (!hasEnded)
            {
                hasEnded = threads.Wait(WatchInterval);
                Watch(threads, cpu, cancellation);
            }
        }
        finally
        {
            Close();
        }

        threads.ThrowIfFailed();
        (TimeSpan wallTime, TimeSpan cpuTime) = (_clock.Elapsed, cpu.Measure());
        long charged = _parts.Sum(static part => part.CpuTime.Ticks);
        double ShareOf(CampaignPart part) => charged == 0 ? 1.0 / _parts.Count : (double)part.CpuTime.Ticks / charged;
        return [.. _parts.Select(part => part.Finish(wallTime * ShareOf(part), cpuTime * ShareOf(part), cancellation))];
    }

    private bool RunNext(CpuClock cpu, CancellationToken cancellation)
    {
        using var abort = new CancellationTokenSource();
        if (Begin(abort, cpu, cancellation) is not var (run, part))
        {
            return false;
        }

        RunDigest digest = part.Runner.Run(run.Case, abort.Token);

        // Ctrl-C in a terminal also ends builds and the processes of hosted runs.
        bool isOwnTrouble = digest is { Exception: not null } or { Violation.Class: ViolationClass.Harness };
        if (isOwnTrouble && cancellation.IsCancellationRequested)
        {
            digest = new RunDigest(digest.Case) { Unfinished = true };
        }

        lock (_gate)
        {
            Charge(cpu);
            return Complete(run, part, digest.Unfinished && run.IsTooLong ? TooLong(digest.Case) : digest);
        }
    }

    /// <summary>Waits for the next case. Returns null if there will be none.</summary>
    private (CampaignRun Run, CampaignPart Part)? Begin(CancellationTokenSource abort, CpuClock cpu, CancellationToken cancellation)
    {
        lock (_gate)
        {
            while (!_closed && !cancellation.IsCancellationRequested && !HasFailed && OpenParts(cpu) is [_, ..] open)
            {
                foreach (CampaignPart part in open)
                {
                    if (part.Queue.Take() is { } run)
                    {
                        (run.Thread, run.Abort, run.Limit) = (Thread.CurrentThread, abort, new WorkLimit(_options.RunTimeMax));
                        part.HasStarted = true;
                        _running.Add((run, part));
                        _lastSeed = Math.Max(_lastSeed, run.Case.Seed);
                        return (run, part);
                    }
                }

                if (_running.Count == 0)
                {
                    break;
                }

                Monitor.Wait(_gate, WatchInterval);
            }

            return null;
        }
    }

    /// <summary>The parts that may start a run, in the order of their claims.</summary>
    private CampaignPart[] OpenParts(CpuClock cpu)
    {
        Charge(cpu);
        bool hasTime = !IsTimeUp(cpu, TimeSpan.Zero);
        return
        [
            .. _parts.Where(part => !part.Queue.HasEnded && (hasTime || (IsMix && !part.HasStarted)))
                .OrderBy(static part => (part.HasStarted, part.UsedPerWeight)),
        ];
    }

    /// <summary>Divides the latest CPU time equally among the runs in progress. .NET has no portable clock for a thread.</summary>
    private void Charge(CpuClock cpu)
    {
        if (!IsMix)
        {
            return;
        }

        TimeSpan now = cpu.Measure();
        foreach ((_, CampaignPart part) in _running)
        {
            part.CpuTime += (now - _chargedUntil) / _running.Count;
        }

        _chargedUntil = now;
    }

    /// <summary>Returns false if the run has been abandoned.</summary>
    private bool Complete(CampaignRun run, CampaignPart part, RunDigest digest)
    {
        if (!_running.Remove((run, part)))
        {
            return false;
        }

        part.CountCompletedRun();
        if (!IsStartingUp)
        {
            _searchClock!.EndStartUp();
        }

        // One defect often fails several scenarios, and the first report is enough.
        if (part.HasFailed || !HasFailed)
        {
            Count(digest, part.Options);
            part.Queue.Complete(run, digest);
        }

        Monitor.PulseAll(_gate);
        return true;
    }

    private void Count(RunDigest run, ExplorerOptions options)
    {
        if (run.Unfinished)
        {
            return;
        }

        _runs += run.IsSweep ? 0 : 1;
        _violations += run.Violation is null || options.Accepts(run.Violation) ? 0 : 1;
        if (run.Result is { } result)
        {
            _steps += result.Steps + Math.Max(0, run.RepeatedSteps);
            _virtualTime += result.VirtualTime;
            _faults += result.Faults.Sum(static kind => FaultFamilies.Of(kind.Key) is null ? 0 : kind.Value);
            foreach ((string name, long count) in result.Counters)
            {
                _counters[name] = _counters.GetValueOrDefault(name) + count;
            }
        }
    }

    private bool IsTimeUp(CpuClock cpu, TimeSpan grace) =>
        _searchClock!.Elapsed >= _options.Time + grace || cpu.HasReached(_options.CpuTime + grace);

    private void Watch(ParallelRunner threads, CpuClock cpu, CancellationToken cancellation)
    {
        lock (_gate)
        {
            // The runs after a violation or beyond the budget of work do not count, so nothing waits for them.
            _closed |= cancellation.IsCancellationRequested || threads.HasFailed || HasFailed || _parts.All(static part => part.IsSpent);
            bool isOverdue = IsTimeUp(cpu, _options.Grace);

            // A run that hangs uses the whole budget long before its verdict. Without this, every thread would follow a hang of its own.
            ulong? last = _running.Where(one => StepWatchdog.StepsOf(one.Run.Thread!) >= _options.Work)
                .Min(static one => (ulong?)one.Run.Case.Seed);
            foreach ((CampaignRun run, CampaignPart part) in _running.ToArray())
            {
                bool isNeedless = _closed || run.Case.Seed > last;
                bool isLate = run.Limit!.IsReached();
                Violation? stuck = StepWatchdog.FindStuckRun(run.Thread!);
                if (stuck is null && !run.Abort!.IsCancellationRequested && (isNeedless || isLate || isOverdue))
                {
                    (run.Limit, run.IsTooLong) = (new WorkLimit(EndlessStep.Grace), !isNeedless);
                    run.Abort.Cancel();
                }
                else if (isLate || stuck is not null)
                {
                    threads.Abandon(run.Thread!);
                    Complete(run, part, new RunDigest(run.Case) { Violation = stuck ?? EndlessStep.Of(run.Thread!) });
                }
            }

            Watcher?.Invoke();
        }
    }

    /// <summary>Stops the runs that remain if the watcher has thrown.</summary>
    private void Close()
    {
        lock (_gate)
        {
            _closed = true;
            _running.ForEach(static one => one.Run.Abort!.Cancel());
        }
    }

    private RunDigest TooLong(RunCase tried) => new(tried)
    {
        Violation = new Violation(
            ViolationClass.Harness, "harness.run-too-long",
            $"the run took more than {(_options.Grace < _options.RunTimeMax ? _options.Grace : _options.RunTimeMax)} of real time and was "
                + "aborted",
            0, TimeSpan.Zero),
    };
}
