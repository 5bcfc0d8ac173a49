// Stateless search over the schedules of one seed, with a rising bound on preemptions. The bound 0 has one schedule. Each run of the bound
// k leaves a ScheduleFamily, and these families are the schedules of the bound k + 1. So no schedule runs twice, and the size of a bound
// is known when it begins. There is no partial-order reduction.
//
// A plain depth-first search varies the end of a run first, and cannot finish three tasks of a dozen steps. But most ordering bugs need
// only one or two task switches at a bad moment. Every departure from the base order counts as a preemption, also if the running task has
// just begun to wait: if such switches were free, the bound 0 alone would grow exponentially with the number of waits. The bound k has
// about (decisions * alternatives)^k / k! schedules.
//
// The families take memory. Running the lower bounds again would need none, but would repeat schedules, and could not tell the size of the
// next bound. One seed fixes latencies and faults, because a search of those would finish no bound. So machines on a network gain little,
// because latencies decide their order.
//
// A bound stays unfinished if its list of schedules needs more than 128 MB, or if a run has more than --decisions steps with a choice.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Strategies;

/// <summary>Runs the schedule without a preemption, then every schedule with one, then with two, and so on.</summary>
internal sealed class DepthFirstSearch : IStrategy
{
    private readonly int _decisionsMax;
    private readonly HashSet<string> _sites = new(StringComparer.Ordinal);
    private IEnumerator<(ScheduleFamily? Family, Preemption[] Schedule)> _schedules = FirstSchedule();
    private List<ScheduleFamily> _nextFamilies = [];
    private long _nextCount;
    private long _nextBytes;
    private int _bound;
    private long _runsOfBound;
    private bool _hasSkippedDecisions;
    private DepthFirst? _running;
    private ulong? _seed;

    /// <param name="decisionsMax">The number of decisions, from the start of a run, at which a preemption is tried.</param>
    public DepthFirstSearch(int decisionsMax)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(decisionsMax, 1);
        _decisionsMax = decisionsMax;
        _schedules.MoveNext();
    }

    /// <inheritdoc/>
    public string Name => StrategyCatalog.DepthFirst;

    /// <inheritdoc/>
    public bool IsExhausted { get; private set; }

    /// <inheritdoc/>
    public bool CameToBound { get; private set; }

    /// <summary>The last bound to search; null to continue until no schedule is left.</summary>
    internal int? PreemptionsMax { get; init; }

    /// <summary>The memory for the families of one bound. The search ends before a bound that needs more.</summary>
    internal long BytesMax { get; init; } = 128L << 20;

    /// <summary>What the runs so far have covered, provided that each of them reached its end.</summary>
    internal ScheduleCoverage Coverage { get; private set; } = new();

    /// <inheritdoc/>
    /// <remarks>Every run uses the seed of the first.</remarks>
    public IChoiceSource Begin(ulong seed)
    {
        _seed ??= seed;
        return _running = new DepthFirst(new WatchedChoices(_seed.Value, _sites), _schedules.Current.Schedule, _decisionsMax);
    }

    /// <inheritdoc/>
    public Violation? End()
    {
        DepthFirst run = _running!;
        (ScheduleFamily? family, Preemption[] schedule) = _schedules.Current;
        CountRun();
        if (family?.Matches(schedule, run.Widths) == false)
        {
            Abandon("the runs are not deterministic");
            return Divergence(run);
        }

        if (run.Steps == 0)
        {
            Abandon("the scenario does not let a strategy choose its schedule");
            return null;
        }

        _hasSkippedDecisions |= run.HasSkippedDecisions;
        CameToBound |= run.HasSkippedDecisions;
        Keep(new ScheduleFamily(schedule, [.. run.Widths]));
        if (!_schedules.MoveNext())
        {
            FinishBound();
        }

        return null;
    }

    private static IEnumerator<(ScheduleFamily?, Preemption[])> FirstSchedule()
    {
        yield return (null, []);
    }

    private static IEnumerator<(ScheduleFamily?, Preemption[])> SchedulesOf(List<ScheduleFamily> families)
    {
        foreach (ScheduleFamily family in families)
        {
            foreach (Preemption[] schedule in family.Schedules())
            {
                yield return (family, schedule);
            }
        }
    }

    private static Violation Divergence(DepthFirst run) => new(
        ViolationClass.Nondeterminism,
        "nondeterminism.search-diverged",
        "a run that repeated an earlier run's picks had different ready continuations: it is not a function of its choices, "
            + "and cannot be searched",
        run.Steps,
        TimeSpan.Zero);

    private void CountRun()
    {
        _runsOfBound++;
        Coverage = Coverage with { Seed = _seed!.Value, Runs = Coverage.Runs + 1 };
        if (Coverage.FixedChoices.Count != _sites.Count)
        {
            Coverage = Coverage with { FixedChoices = [.. _sites.Order(StringComparer.Ordinal)] };
        }
    }

    private void Keep(ScheduleFamily family)
    {
        long count = family.Count;
        _nextCount += count;
        if (count == 0 || _bound == PreemptionsMax)
        {
            return;
        }

        _nextBytes += family.Bytes;
        if (_nextBytes > BytesMax)
        {
            _nextFamilies.Clear();
            return;
        }

        _nextFamilies.Add(family);
    }

    private void FinishBound()
    {
        // Once some schedules had to be skipped, no further bound counts as finished. The search continues, as it may still find a bug.
        if (Coverage.Obstacle is null)
        {
            Coverage = Coverage with
            {
                SchedulesByPreemptions = [.. Coverage.SchedulesByPreemptions, _runsOfBound],
                SchedulesOfNextBound = _hasSkippedDecisions ? null : _nextCount,
                Obstacle = ObstacleOfNextBound(),
            };
        }

        if (_nextFamilies.Count == 0)
        {
            IsExhausted = true;
            CameToBound |= _nextCount > 0;
            return;
        }

        _schedules = SchedulesOf(_nextFamilies);
        _schedules.MoveNext();
        _bound++;
        (_nextFamilies, _nextCount, _nextBytes, _runsOfBound) = ([], 0, 0, 0);
    }

    private string? ObstacleOfNextBound()
    {
        if (_bound == PreemptionsMax)
        {
            return null;
        }

        if (_hasSkippedDecisions)
        {
            return FormattableString.Invariant($"preemptions are tried only at the first {_decisionsMax:N0} decisions, and a run has more");
        }

        return _nextBytes > BytesMax ? "the list of its schedules needs too much memory" : null;
    }

    private void Abandon(string reason)
    {
        (IsExhausted, CameToBound) = (true, true);
        Coverage = Coverage.Retracted(reason);
    }
}
