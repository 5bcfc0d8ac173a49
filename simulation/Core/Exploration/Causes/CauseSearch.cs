// Finds what a failure depends on and when it became inevitable, by running variants of it (docs/decisions/0013). To test a dependency, the
// plan runs without one element, first with the same seed and then with others. To find the deciding choice, a variant keeps the first n
// choices and takes the rest from another seed; bisection finds the largest n for which some variant avoids the failure. The variants
// depend only on the case, so the result does not depend on the number of threads, unless the time runs out.

using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Searches for the cause of one failure. An instance runs only once.</summary>
public sealed class CauseSearch
{
    private const int StepsFactor = 4;
    private const long StepsLeast = 50_000;

    private readonly IPlannedScenario _scenario;
    private readonly FailingCase _case;
    private readonly CauseOptions _options;
    private readonly Stopwatch _clock = new();
    private readonly List<CauseNeed> _needs = [];
    private readonly SortedList<long, CauseTrial> _trials = [];
    private SameFailure? _same;
    private CancellationToken _cancellation;
    private long _stepsMax;
    private long _runs;

    /// <param name="scenario">The scenario that the case belongs to.</param>
    /// <param name="failing">The run that fails.</param>
    /// <param name="options">The search limits, which are validated here.</param>
    public CauseSearch(IPlannedScenario scenario, FailingCase failing, CauseOptions options)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(failing);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _scenario = scenario;
        _case = failing;
        _options = options;
    }

    /// <summary>Called on the calling thread before each trial, with its description and the number of runs so far.</summary>
    public Action<string, long>? Progress { get; init; }

    private bool ShouldStop => _clock.Elapsed >= _options.Time || _cancellation.IsCancellationRequested;

    /// <summary>
    /// Searches, on the calling thread and others, until all variants are tried or the time is up. Cancellation returns the results so far.
    /// </summary>
    /// <returns>Null when the case does not fail.</returns>
    public CauseReport? Run(CancellationToken cancellation)
    {
        if (_clock.IsRunning)
        {
            throw new InvalidOperationException("a search runs once");
        }

        _clock.Start();
        _cancellation = cancellation;
        var counted = new CountedChoices(_case.CreateChoices());
        ScenarioOutcome outcome = _scenario.Run(
            new ScenarioRequest { Seed = _case.Seed, Choices = counted, Abort = cancellation }, _case.Plan);
        if (outcome.Result.Violation is not { } wanted)
        {
            return null;
        }

        _same = new SameFailure(_scenario, wanted, cancellation);
        _stepsMax = Math.Max(StepsLeast, outcome.Result.Steps * StepsFactor);
        long? sealing = FindSealing(counted.Count);
        FindNeeds();
        bool isFinished = !ShouldStop;
        return new CauseReport(
            outcome, counted.Count, _needs, [.. _trials.Values], sealing is { } number ? Describe(number) : null, _runs, _clock.Elapsed,
            isFinished);
    }

    private void FindNeeds()
    {
        foreach (PlanEdit edit in PlanEdits.Single(_case.Plan))
        {
            Progress?.Invoke(edit.Key, _runs);
            FailingCase without = _case with { Plan = edit.Plan };
            bool failsAtOnce = Failing([() => _same!.Find(without, _stepsMax)]) == 1;
            int failing = failsAtOnce ? 0 : Failing(
                [.. OtherSeeds().Select(seed => (Func<ScenarioOutcome?>)(() => _same!.Find(without with { Seed = seed }, _stepsMax)))]);
            if (ShouldStop)
            {
                return;
            }

            _needs.Add(new CauseNeed(edit.Key, failsAtOnce, failing, failsAtOnce ? 0 : _options.Courses));
        }
    }

    /// <summary>
    /// Finds the zero-based number of the deciding choice: before it some variant avoids the failure, after it none does.
    /// </summary>
    private long? FindSealing(long count)
    {
        if (TryFrom(0) is not { Escaped: > 0 })
        {
            return null;
        }

        long open = 0;
        long closed = count;
        while (closed - open > 1)
        {
            long middle = open + ((closed - open) / 2);
            if (TryFrom(middle) is not { } trial)
            {
                return null;
            }

            if (trial.Escaped > 0)
            {
                open = middle;
            }
            else
            {
                closed = middle;
            }
        }

        return open;
    }

    /// <summary>Returns null if the time ran out before all variants were tried.</summary>
    private CauseTrial? TryFrom(long choices)
    {
        Progress?.Invoke($"variants after choice {choices}", _runs);
        int failing = Failing([.. OtherSeeds().Select(seed => (Func<ScenarioOutcome?>)(() => _same!.Find(
            _case.Seed, new SwitchedChoices(_case.CreateChoices(), new SeededChoices(seed), choices), _case.Plan, _stepsMax)))]);
        if (ShouldStop)
        {
            return null;
        }

        var trial = new CauseTrial(choices, _options.Courses - failing, _options.Courses);
        _trials[choices] = trial;
        return trial;
    }

    private int Failing(Func<ScenarioOutcome?>[] variants)
    {
        int failing = 0;
        foreach (Func<ScenarioOutcome?>[] batch in variants.Chunk(_options.Jobs))
        {
            if (ShouldStop)
            {
                break;
            }

            failing += ParallelRunner.Run(batch, _options.Jobs, _options.Time - _clock.Elapsed, static (_, _) => null)
                .Count(static outcome => outcome is not null);
            _runs += batch.Length;
        }

        return failing;
    }

    private IEnumerable<ulong> OtherSeeds() =>
        Enumerable.Range(1, _options.Courses).Select(number => Seeds.Derive(_case.Seed, (ulong)number));

    private SealingChoice Describe(long number)
    {
        var counted = new CountedChoices(_case.CreateChoices(), number);
        TraceRecord? before = null;
        _scenario.Run(
            new ScenarioRequest
            {
                Seed = _case.Seed,
                Choices = counted,
                TraceListener = happened => before = counted.Count <= number ? happened : before,
                Abort = _cancellation,
            },
            _case.Plan);
        return new SealingChoice(number + 1, counted.Watched!, before);
    }
}
