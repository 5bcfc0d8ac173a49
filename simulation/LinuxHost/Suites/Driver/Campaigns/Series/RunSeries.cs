using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>
/// A numbered series of runs with one purpose. Results count in the order of their numbers, and those after the series' end are dropped,
/// so the outcome does not depend on how many runs execute at once. Not thread-safe.
/// </summary>
/// <param name="runsMax">The length of the series.</param>
internal abstract class RunSeries(long runsMax)
{
    private readonly List<(RaceWarning Race, TestRun Run)> _pairs = [];
    private readonly Dictionary<long, (TestRun Run, TestRunResult Result, TimeSpan Elapsed)> _early = [];
    private readonly List<FailureTally> _failures = [];
    private readonly Queue<long> _stopped = [];
    private long _started;
    private TimeSpan _slowest;

    public int Runs { get; private set; }

    public TimeSpan Elapsed { get; private set; }

    /// <summary>The distinct failures, in the order in which they first appeared.</summary>
    public IReadOnlyList<FailureTally> Failures => _failures;

    public RaceTally<TestRun> Races { get; } = new();

    /// <summary>The first races with distinct places, each with the first run that had it.</summary>
    public IReadOnlyList<(RaceWarning Race, TestRun Run)> RacingPairs => _pairs;

    /// <summary>What the series has left out, apart from the gaps of its runs.</summary>
    public HashSet<CoverageGap> Gaps { get; } = [];

    /// <summary>Whether it is set aside, because one of its runs has taken too long.</summary>
    public bool IsSlow { get; set; }

    /// <summary>The time of its fastest run. Until one completes, the longest time after which one was stopped.</summary>
    public TimeSpan Cost { get; private set; }

    public bool HasBegun => _started > 0;

    public bool HasMore => _started < RunsMax && !IsDecided && !IsSlow;

    /// <summary>Whether a result is missing, which may lead to more runs.</summary>
    public bool IsWaiting => Runs < _started && !IsDecided && !IsSlow;

    /// <summary>The series with the highest priority runs next, so each gets time in proportion to its weight.</summary>
    public double Priority
    {
        get
        {
            // The slowest run is charged much less than it took, because it may have paid for starting a process or compiling code.
            double milliseconds = (Elapsed - _slowest).TotalMilliseconds + (2 * Math.Sqrt(_slowest.TotalMilliseconds));
            return Weight / ((milliseconds + 1) / Math.Max(1, Runs) * (_started + 1));
        }
    }

    /// <summary>The number of runs that have not been started.</summary>
    public long WaitingRuns => RunsMax - _started;

    protected long RunsMax { get; set; } = runsMax;

    /// <summary>How much a further run is likely to show. A typical value is 1.</summary>
    protected abstract double Weight { get; }

    /// <summary>Whether further runs would not change the report.</summary>
    protected virtual bool IsDecided => false;

    public (long Number, TestRun Run) Start()
    {
        long number = _stopped.TryDequeue(out long again) ? again : _started;
        _started++;
        return (number, RunAt(number));
    }

    /// <summary>Takes back a run that was stopped. It is the next to start.</summary>
    public void Withdraw(long number, TimeSpan elapsed)
    {
        _stopped.Enqueue(number);
        _started--;
        Cost = Runs == 0 && elapsed > Cost ? elapsed : Cost;
    }

    public void Complete(long number, TestRun run, TestRunResult result, TimeSpan elapsed)
    {
        _early[number] = (run, result, elapsed);
        while (!IsDecided && _early.Remove(Runs, out (TestRun Run, TestRunResult Result, TimeSpan Elapsed) next))
        {
            Cost = Runs == 0 || next.Elapsed < Cost ? next.Elapsed : Cost;
            Runs++;
            Elapsed += next.Elapsed;
            _slowest = next.Elapsed > _slowest ? next.Elapsed : _slowest;
            Count(next.Run, next.Result);
            CountRaces(next.Run, next.Run.Stop is null ? next.Result.RacesByRow() : []);
        }
    }

    /// <summary>Counts the runs and failures of a series that has varied its runs. Call it after both have ended.</summary>
    public void Include(RunSeries variants)
    {
        Runs += variants.Runs;
        Elapsed += variants.Elapsed;
        variants._failures.ForEach(Add);
        Races.Include(variants.Races);
    }

    protected abstract TestRun RunAt(long number);

    protected virtual void Count(TestRun run, TestRunResult result)
    {
        if (result.IsFailure)
        {
            Add(new FailureTally(run, result with { Test = result.Test ?? run.Tests[^1].Name, ReadFields = [], WrittenFields = [] }));
        }
    }

    private void Add(FailureTally failure)
    {
        int known = _failures.FindIndex(failure.IsSameAs);
        if (known < 0)
        {
            _failures.Add(failure);
        }
        else
        {
            _failures[known] = _failures[known].Plus(failure);
        }
    }

    private void CountRaces(TestRun run, IReadOnlyList<RaceWarning> races)
    {
        Races.Count(run, races);
        foreach (RaceWarning race in races.Where(race => !_pairs.Exists(known => known.Race.Pair == race.Pair)))
        {
            if (CheckLimits.ReversedRaces.Allows(_pairs.Count + 1, gap => Gaps.Add(gap)))
            {
                _pairs.Add((race, run));
            }
        }
    }
}
