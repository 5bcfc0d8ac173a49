// Finds what a failure depends on and when it became inevitable, by running variants of it. To test a dependency, the run is repeated
// without one fault or element of the plan, first with the same seed and then with others. To find the deciding choice, a variant keeps
// the first n choices and takes the rest from another seed; bisection finds the largest n for which some variant avoids the failure. The
// variants depend only on the case, so the result does not depend on the number of threads, unless the time runs out.
//
// Random faults are removed by their draws, because a changed rate would turn other draws into other faults. If the other seeds pass with
// an item as well as without it, they prove nothing: a fault is then needed for this seed only, and an option counts as unclear. A script
// of the consensus scenario has no random choices, so one run without each of its steps suffices.
//
// The other seeds are only a sample. The search for the deciding choice keeps the plan, so if every variant fails, the plan alone makes
// the failure inevitable. Scripted faults are removed only one at a time. Schedules of explore are not varied, because their picks have no
// keys.

using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Searches for the cause of one failure. An instance runs only once.</summary>
public sealed class CauseSearch
{
    private const int StepsFactor = 4;
    private const long StepsLeast = 50_000;
    private const int HalvingRunsMax = 48;
    private const double ShrinkingShare = 0.75;

    private readonly IPlannedScenario _scenario;
    private readonly CauseOptions _options;
    private readonly Stopwatch _clock = new();
    private readonly List<CauseNeed> _needs = [];
    private readonly SortedList<long, CauseTrial> _trials = [];
    private FailingCase _case;
    private UnvariedFaults _unvaried = null!;
    private SameFailure? _same;
    private CancellationToken _cancellation;
    private long _stepsMax;
    private long _runs;
    private IReadOnlyList<RandomFault> _kept = [];
    private bool? _doOtherSeedsFail;
    private bool _failsWithoutFaults;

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
        ShrinkReport? shrunk = ShrinkToScript();
        var log = new RunLog(_case.CreateChoices());
        ScenarioOutcome outcome = _scenario.Run(
            new ScenarioRequest { Seed = _case.Seed, Choices = log, TraceListener = log.Add, Abort = cancellation }, _case.Plan);
        if (outcome.Result.Violation is not { } wanted)
        {
            return null;
        }

        var run = new RecordedRun(_scenario.Name, log.Events, wanted) { Protocols = IProtocolSource.Of(_scenario) };
        _same = new SameFailure(_scenario, wanted, cancellation);
        _stepsMax = Math.Max(StepsLeast, outcome.Result.Steps * StepsFactor);
        _unvaried = new UnvariedFaults(outcome.Result, log.Events);
        _failsWithoutFaults = outcome.Result.Faults.Count == 0;
        IEnumerable<PlanElement>? script =
            _scenario is IScriptedScenario own && own.HasScript(_case.Plan) ? own.ElementsOf(_case.Plan) : null;
        long? sealing = null;
        if (script is null)
        {
            sealing = Vary([.. new PlanElements(_case.Plan, run, outcome.Result.Faults, log.RandomFaults).Occurred()], log);
        }
        else
        {
            _doOtherSeedsFail = false;
            FindNeeds(script);
        }

        bool isFinished = !ShouldStop;
        return new CauseReport(
            outcome, log.Choices, _needs, [.. _trials.Values], sealing is { } number ? log.Describe(number) : null, _runs, _clock.Elapsed,
            isFinished)
        {
            Run = run,
            FailsWithoutFaults = _failsWithoutFaults && !_unvaried.HasUncounted,
            Unvaried = isFinished && (!_failsWithoutFaults || _unvaried.HasUncounted) ? _unvaried.Kinds : [],
            IsOfScript = script is not null,
            WasShrunk = shrunk?.Accepted > 0,
            IsOfOtherSchedule = shrunk?.IsOfOtherSchedule is true,
        };
    }

    /// <summary>Steps that a scenario draws while it runs can be varied only once they are listed, and few.</summary>
    private ShrinkReport? ShrinkToScript()
    {
        if (_scenario is not IScriptedScenario scripted || scripted.HasScript(_case.Plan))
        {
            return null;
        }

        Progress?.Invoke("shrinking", _runs);
        var limits = new ShrinkOptions { Time = _options.Time * ShrinkingShare, Jobs = _options.Jobs };
        ShrinkReport? report = new Shrinker(_scenario, _case, limits).Run(_cancellation);
        (_case, _runs) = (report?.Smallest ?? _case, report?.Candidates ?? 0);
        return report;
    }

    /// <summary>Returns the number of the deciding choice, if there is one.</summary>
    private long? Vary(PlanElement[] elements, RunLog log)
    {
        FindRandomFaults(log.RandomFaults);
        FindNeeds(elements.Where(static element => element.Fault is not null));
        long? sealing = FindSealing(log.Choices);
        FindNeeds(elements.Where(static element => element.Fault is null));

        // Several elements may cause faults of one kind, so that only the removal of all removes it.
        if (_unvaried.Kinds is not [])
        {
            Failing([Variant(_case.Seed, PlanEdits.Bare(_case.Plan), [])]);
        }

        return sealing;
    }

    /// <summary>Removes random faults by their draws. Removing their rate instead would turn other draws into other faults.</summary>
    private void FindRandomFaults(IReadOnlyList<RandomFault> all)
    {
        _kept = all;
        Progress?.Invoke("without random faults", _runs);
        _ = all.Count > 0 && Keeps([]);
        foreach (string name in _kept.Select(static fault => fault.Name).Distinct().ToArray())
        {
            _ = Keeps([.. _kept.Where(fault => fault.Name != name)]);
        }

        long limit = _runs + HalvingRunsMax;
        Halving.Reduce(_kept, fewer => Keeps(fewer) ? fewer : null, () => _runs < limit && !ShouldStop);
        foreach (IGrouping<string, RandomFault> kind in all.GroupBy(static fault => fault.Name))
        {
            RandomFault[] left = [.. _kept.Where(fault => fault.Name == kind.Key)];
            CauseNeed? need = left.Length == 0 ? new CauseNeed(kind.Key, FailsAtOnce: true, 0, 0)
                : Test(kind.Key, _case.Plan, [.. _kept.Except(left)]);
            if (need is not null)
            {
                RandomFault[] meant = need.IsNeeded ? left : [.. kind];
                _needs.Add(need with { Fault = new OccurredFault(kind.Key, meant[^1].Event, meant.Length) });
            }
        }

        bool Keeps(IReadOnlyList<RandomFault> fewer)
        {
            bool fails = Failing([Variant(_case.Seed, _case.Plan, fewer)]) == 1;
            _kept = fails ? fewer : _kept;
            return fails;
        }
    }

    private void FindNeeds(IEnumerable<PlanElement> elements)
    {
        foreach (PlanElement element in elements)
        {
            if (Test(element.Edit.Key, element.Edit.Plan, _kept) is { } need)
            {
                _needs.Add(need with { Fault = element.Fault, Subject = element.Subject });
            }
        }
    }

    /// <summary>Returns null if the time ran out.</summary>
    private CauseNeed? Test(string name, object plan, IReadOnlyList<RandomFault> faults)
    {
        Progress?.Invoke(name, _runs);
        bool failsAtOnce = Failing([Variant(_case.Seed, plan, faults)]) == 1;

        // If other seeds pass with the element too, it proves nothing that they pass without it.
        bool usesOthers = !failsAtOnce && (_doOtherSeedsFail ??= FailingOthers(_case.Plan, _kept) > 0);
        int failing = usesOthers ? FailingOthers(plan, faults) : 0;
        return ShouldStop ? null : new CauseNeed(name, failsAtOnce, failing, usesOthers ? _options.Courses : 0);
    }

    private int FailingOthers(object plan, IReadOnlyList<RandomFault> faults) =>
        Failing([.. OtherSeeds().Select(seed => Variant(seed, plan, faults))]);

    private Func<ScenarioOutcome?> Variant(ulong seed, object plan, IReadOnlyList<RandomFault> faults) => () =>
    {
        var choices = new PinnedFaults((_case with { Seed = seed }).CreateChoices(), faults);
        if (seed != _case.Seed)
        {
            return _same!.Find(seed, choices, plan, _stepsMax);
        }

        var request = new ScenarioRequest { Seed = seed, Choices = choices, StopAtStep = _stepsMax, Abort = _cancellation };
        return _same!.IfSame(_unvaried.Observe(request, observed => SameFailure.TryRun(_scenario, observed, plan)));
    };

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

            ScenarioOutcome?[] outcomes = ParallelRunner.Run(batch, _options.Jobs, _options.Time - _clock.Elapsed, static (_, _) => null);
            failing += outcomes.Count(static outcome => outcome is not null);
            _failsWithoutFaults |= outcomes.Any(static outcome => outcome is { Result.Faults.Count: 0 });
            _runs += batch.Length;
        }

        return failing;
    }

    private IEnumerable<ulong> OtherSeeds() =>
        Enumerable.Range(1, _options.Courses).Select(number => Seeds.Derive(_case.Seed, (ulong)number));
}
