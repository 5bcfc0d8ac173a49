// Runs many seeds on many threads. Each run is single-threaded and owns its thread from start to finish, so the threads share only the seed
// list and the counters, under one lock. The calling thread supervises them: it ends the campaign on time, aborts runs that must stop, and
// does not wait for a run that loops forever within a step. Such a background thread is abandoned, and the campaign fails with its seed.

using System.Diagnostics;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>A campaign: explores a scenario over a range of seeds. An instance runs only once.</summary>
public sealed class Explorer
{
    /// <summary>The number of seeds that may complete ahead of an unfinished one. It bounds the memory of the fold.</summary>
    private const int PendingMax = 100_000;

    /// <summary>The same for each thread of a campaign with sweeps, whose runs leave much more data.</summary>
    private const int PendingPerJobMax = 256;

    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(50);

    private readonly object _gate = new();
    private readonly IScenario _scenario;
    private readonly ExplorerOptions _options;
    private readonly SeedRunner _runner;
    private readonly CampaignFold _fold;
    private readonly Stopwatch _clock = new();
    private readonly SortedDictionary<string, long> _counters = new(StringComparer.Ordinal);
    private readonly List<ExplorerWorker> _workers = [];
    private long _begun;
    private long _runs;
    private long _steps;
    private long _faults;
    private long _violations;
    private TimeSpan _virtualTime;
    private TimeSpan _cpuBefore;
    private bool _closed;

    /// <param name="scenario">The scenario to run.</param>
    /// <param name="options">The campaign options, which are validated here.</param>
    public Explorer(IScenario scenario, ExplorerOptions options)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _scenario = scenario;
        _options = options.Profile != Profiles.Performance && Sweep.Supports(scenario) ? options : options with { Sweeps = null };
        _runner = new SeedRunner(scenario, _options);
        _fold = new CampaignFold(scenario, _options);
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
                    Runs = _runs,
                    Steps = _steps,
                    VirtualTime = _virtualTime,
                    Faults = _faults,
                    Violations = _violations,
                    LastSeed = _begun > 0 ? _options.FromSeed + (ulong)(_begun - 1) : _options.FromSeed,
                    Counters = new SortedDictionary<string, long>(_counters, StringComparer.Ordinal),
                };
            }
        }
    }

    private TimeSpan CpuTime => Environment.CpuUsage.TotalTime - _cpuBefore;

    /// <summary>Runs the campaign to its end. Cancellation ends it promptly and returns a report of the work so far.</summary>
    public CampaignReport Run(CancellationToken cancellation)
    {
        if (_clock.IsRunning || _begun > 0)
        {
            throw new InvalidOperationException("a campaign runs once");
        }

        _clock.Start();
        _cpuBefore = Environment.CpuUsage.TotalTime;
        _workers.AddRange(Enumerable.Range(0, _options.Jobs).Select(number => new ExplorerWorker($"simgraph.worker.{number}", this)));
        _workers.ForEach(static worker => worker.Start());
        while (_workers.Exists(worker => worker.IsRunning))
        {
            Watch(cancellation);
            Thread.Sleep(WatchInterval);
        }

        TimeSpan wallTime = _clock.Elapsed;
        TimeSpan cpuTime = CpuTime;
        foreach (ExplorerWorker worker in _workers.Where(worker => !worker.IsLost))
        {
            worker.Dispose();
        }

        CampaignReport report;
        lock (_gate)
        {
            _fold.Finish();
            report = _fold.Report(wallTime, cpuTime, cancellation.IsCancellationRequested);
        }

        return new CampaignArtifacts(_scenario, _options).SaveAll(report, cancellation);
    }

    /// <summary>Assigns the next sweep or seed to a worker. Returns false if there is none.</summary>
    internal bool TryBegin(ExplorerWorker worker, out ExplorerJob job)
    {
        lock (_gate)
        {
            while (!worker.IsLost && !_closed && !_fold.Ended && _clock.Elapsed < (_options.Time ?? TimeSpan.MaxValue)
                && !(_options.CpuTime is { } cpuTime && CpuTime >= cpuTime))
            {
                bool hasSeeds = _begun < (_options.Seeds ?? long.MaxValue) && (ulong)_begun <= ulong.MaxValue - _options.FromSeed;
                bool maySweep = _options.Sweeps is { HasCandidates: true };
                Sweep? sweep = _fold.TakeSweep();
                if (sweep is not null || (hasSeeds && _fold.Pending < (maySweep ? _options.Jobs * PendingPerJobMax : PendingMax)))
                {
                    job = new ExplorerJob(sweep?.Seed ?? _options.FromSeed + (ulong)_begun++, sweep);
                    worker.Begin(job, _clock.Elapsed);
                    return true;
                }

                // A run in progress may lead to another round of sweeps.
                if (!hasSeeds && !(maySweep && _workers.Exists(static other => other is { IsLost: false, BegunAt: not null })))
                {
                    break;
                }

                Monitor.Wait(_gate, WatchInterval);
            }
        }

        job = default;
        return false;
    }

    internal RunDigest Run(ExplorerJob job, CancellationToken abort) => _runner.Run(job, abort);

    internal void Complete(ExplorerWorker worker, RunDigest run)
    {
        lock (_gate)
        {
            if (worker.IsLost)
            {
                return;
            }

            RunDigest counted = run.Unfinished && worker.IsTooLong ? TooLong(worker.Job) : run;
            worker.End();
            Count(counted);
            _fold.Add(counted);
            Monitor.PulseAll(_gate);
        }
    }

    private void Count(RunDigest run)
    {
        if (run.Unfinished)
        {
            return;
        }

        _runs += run.Sweep is null ? 1 : 0;
        _violations += run.Violation is null ? 0 : 1;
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

    private void Watch(CancellationToken cancellation)
    {
        lock (_gate)
        {
            TimeSpan now = _clock.Elapsed;
            bool timeIsUp = (_options.Time is { } time && now >= time + _options.Grace)
                || (_options.CpuTime is { } cpuTime && CpuTime >= cpuTime + _options.Grace);
            _closed |= cancellation.IsCancellationRequested;
            foreach (ExplorerWorker worker in _workers)
            {
                if (!worker.IsRunning || worker.BegunAt is not { } begun)
                {
                    continue;
                }

                bool ends = _closed || timeIsUp;
                if (worker.AbortedAt is null && (ends || now - begun >= _options.RunTimeMax))
                {
                    worker.Abort(now, isTooLong: !ends);
                }
                else if (worker.AbortedAt is { } aborted && now - aborted >= EndlessStep.Grace)
                {
                    Abandon(worker);
                }
            }
        }
    }

    private RunDigest TooLong(ExplorerJob job) => new()
    {
        Seed = job.Seed,
        Sweep = job.Sweep,
        Violation = new Violation(
            ViolationClass.Harness, "harness.run-too-long", $"the run took more than {_options.RunTimeMax} of real time and was aborted",
            0, TimeSpan.Zero),
    };

    private void Abandon(ExplorerWorker worker)
    {
        worker.IsLost = true;
        var run = new RunDigest { Seed = worker.Job.Seed, Sweep = worker.Job.Sweep, Violation = EndlessStep.Violation };
        Count(run);
        _fold.Add(run);
    }
}
