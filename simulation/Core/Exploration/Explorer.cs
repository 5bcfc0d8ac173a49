// Runs many cases on many threads. Each run is single-threaded and owns its thread from start to finish, so the threads share only the
// queue and the counters, under one lock. The calling thread supervises them: it ends the campaign on time, aborts runs that must stop, and
// does not wait for a run that loops forever within a step. Such a background thread is abandoned, and the campaign fails with its seed.

using System.Diagnostics;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>A campaign: explores a scenario over a range of seeds. An instance runs only once.</summary>
public sealed class Explorer
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(50);

    private readonly object _gate = new();
    private readonly IScenario _scenario;
    private readonly ExplorerOptions _options;
    private readonly CaseRunner _runner;
    private readonly CaseQueue _queue;
    private readonly CampaignArtifacts _artifacts;
    private readonly CampaignFold _fold;
    private readonly Stopwatch _clock = new();
    private readonly Dictionary<string, long> _counters = new(StringComparer.Ordinal);
    private readonly List<CampaignRun> _running = [];
    private SearchClock? _searchClock;
    private ulong _lastSeed;
    private long _runs;
    private long _steps;
    private long _faults;
    private long _violations;
    private TimeSpan _virtualTime;
    private bool _closed;

    /// <param name="scenario">The scenario to run.</param>
    /// <param name="options">The campaign options, which are validated here.</param>
    public Explorer(IScenario scenario, ExplorerOptions options)
        : this(scenario, options, source: null)
    {
    }

    /// <summary>Runs the cases of a source in place of consecutive seeds. <see cref="ExplorerOptions.Seeds"/> limits them.</summary>
    internal Explorer(IScenario scenario, ExplorerOptions options, ICaseSource? source)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _scenario = scenario;
        _options = options;
        _lastSeed = options.FromSeed;
        _runner = new CaseRunner(scenario, options);
        _artifacts = new CampaignArtifacts(scenario, options);
        _fold = new CampaignFold(scenario, options, _artifacts);
        _queue = new CaseQueue(source ?? new SeedSource(options.FromSeed, options.Sweeps), _fold, options);
    }

    /// <summary>The current progress. May be read on any thread.</summary>
    public CampaignProgress Progress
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

    /// <summary>Runs the campaign to its end. Cancellation ends it promptly and returns a report of the work so far.</summary>
    public CampaignReport Run(CancellationToken cancellation)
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
        _queue.Finish();
        CampaignReport report = _fold.Report(_clock.Elapsed, cpu.Elapsed, cancellation.IsCancellationRequested);
        return _artifacts.SaveAll(report, cancellation);
    }

    private bool RunNext(CpuClock cpu, CancellationToken cancellation)
    {
        using var abort = new CancellationTokenSource();
        if (Begin(abort, cpu, cancellation) is not { } run)
        {
            return false;
        }

        RunDigest digest = _runner.Run(run.Case, abort.Token);

        // Ctrl-C in a terminal also ends builds and the processes of hosted runs.
        bool isOwnTrouble = digest is { Exception: not null } or { Violation.Class: ViolationClass.Harness };
        if (isOwnTrouble && cancellation.IsCancellationRequested)
        {
            digest = new RunDigest(digest.Case) { Unfinished = true };
        }

        lock (_gate)
        {
            return Complete(run, digest.Unfinished && run.IsTooLong ? TooLong(digest.Case) : digest);
        }
    }

    /// <summary>Waits for the next case. Returns null if there will be none.</summary>
    private CampaignRun? Begin(CancellationTokenSource abort, CpuClock cpu, CancellationToken cancellation)
    {
        lock (_gate)
        {
            while (!_closed && !cancellation.IsCancellationRequested && !_queue.HasEnded && !IsTimeUp(cpu, TimeSpan.Zero))
            {
                if (_queue.Take() is { } run)
                {
                    (run.Thread, run.Abort, run.Limit) = (Thread.CurrentThread, abort, new WorkLimit(_options.RunTimeMax));
                    _running.Add(run);
                    _lastSeed = Math.Max(_lastSeed, run.Case.Seed);
                    return run;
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

    /// <summary>Returns false if the run has been abandoned.</summary>
    private bool Complete(CampaignRun run, RunDigest digest)
    {
        if (!_running.Remove(run))
        {
            return false;
        }

        _searchClock!.EndStartUp();
        Count(digest);
        _queue.Complete(run, digest);
        Monitor.PulseAll(_gate);
        return true;
    }

    private void Count(RunDigest run)
    {
        if (run.Unfinished)
        {
            return;
        }

        _runs += run.IsSweep ? 0 : 1;
        _violations += run.Violation is null || _options.Accepts(run.Violation) ? 0 : 1;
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
            _closed |= cancellation.IsCancellationRequested || threads.HasFailed || IsTimeUp(cpu, _options.Grace);
            foreach (CampaignRun run in _running.ToArray())
            {
                bool isLate = run.Limit!.IsReached();
                if (!run.Abort!.IsCancellationRequested && (_closed || isLate))
                {
                    (run.Limit, run.IsTooLong) = (new WorkLimit(EndlessStep.Grace), !_closed);
                    run.Abort.Cancel();
                }
                else if (isLate)
                {
                    threads.Abandon(run.Thread!);
                    Complete(run, new RunDigest(run.Case) { Violation = EndlessStep.Violation });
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
            _running.ForEach(static run => run.Abort!.Cancel());
        }
    }

    private RunDigest TooLong(RunCase tried) => new(tried)
    {
        Violation = new Violation(
            ViolationClass.Harness, "harness.run-too-long", $"the run took more than {_options.RunTimeMax} of real time and was aborted",
            0, TimeSpan.Zero),
    };
}
