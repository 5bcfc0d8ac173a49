// Finds what a failure depends on and when it became inevitable, by running variants of it. FaultSearch comes first, and finds few faults
// that suffice. Then the run is repeated without each of those and each other element of the plan, first with the same seed and then with
// others. To find the deciding choice, a variant keeps the first n choices and takes the rest from another seed; bisection finds the
// largest n for which some variant avoids the failure. The variants depend only on the case, so the result does not depend on the number
// of threads, unless the time runs out.
//
// Random faults are removed by their draws, because a changed rate would turn other draws into other faults. If the other seeds pass with
// an item as well as without it, they prove nothing: a fault is then needed for this seed only, and an option counts as unclear. A script
// of the consensus scenario has no random choices, so one run without each of its steps suffices.
//
// The other seeds are only a sample. The search for the deciding choice keeps the plan, so if every variant fails, the plan alone makes
// the failure inevitable. Schedules of explore are not varied, because their picks have no keys.

using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Searches for the cause of one failure. An instance runs only once.</summary>
internal sealed class CauseSearch
{
    private const double ShrinkingShare = 0.75;

    private readonly IPlannedScenario _scenario;
    private readonly CauseOptions _options;
    private readonly Stopwatch _clock = new();
    private readonly List<CauseNeed> _needs = [];
    private readonly SortedList<long, CauseTrial> _trials = [];
    private FailingCase _case;
    private UnvariedFaults _unvaried = null!;
    private Violation _wanted = null!;
    private CancellationToken _cancellation;
    private CancellationToken _abort;
    private long _stepsMax;
    private long _runs;
    private IReadOnlyList<RandomFault> _kept = [];
    private HashSet<long> _needless = [];
    private bool? _doOtherSeedsFail;
    private bool _failsWithoutFaults;

    /// <param name="scenario">The scenario that the case belongs to.</param>
    /// <param name="failing">The run that fails.</param>
    /// <param name="options">The search limits, which are validated here.</param>
    public CauseSearch(IPlannedScenario scenario, FailingCase failing, CauseOptions options)
    {
        options.Validate();
        _scenario = scenario;
        _case = failing;
        _options = options;
    }

    /// <summary>Called on the calling thread before each trial, with its description and the number of runs so far.</summary>
    public Action<string, long>? Progress { get; init; }

    private bool ShouldStop => _clock.Elapsed >= _options.Time || _abort.IsCancellationRequested;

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
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        abort.CancelAfter(_options.Time < TimeSpan.FromDays(1) ? _options.Time : Timeout.InfiniteTimeSpan);
        (_cancellation, _abort) = (cancellation, abort.Token);
        ShrinkReport? shrunk = ShrinkToScript();
        var log = new RunLog(_case.CreateChoices());
        ScenarioOutcome outcome = _scenario.Run(
            new ScenarioRequest { Seed = _case.Seed, Choices = log, TraceListener = log.Add, Abort = cancellation }, _case.Plan);
        if (outcome.Result.Violation is not { } wanted)
        {
            return null;
        }

        var run = new RecordedRun(_scenario.Name, log.Events, wanted) { Protocols = IProtocolSource.Of(_scenario) };
        (_wanted, _stepsMax) = (wanted, SameFailure.StepsOfVariant(outcome.Result.Steps));
        _unvaried = new UnvariedFaults(outcome.Result, log.Events);
        _failsWithoutFaults = outcome.Result.Faults.Count == 0;
        IEnumerable<PlanElement>? script =
            _scenario is IScriptedScenario own && own.HasScript(_case.Plan) ? own.ElementsOf(_case.Plan) : null;
        long? sealing = null;
        if (script is null)
        {
            sealing = Vary(plan => new PlanElements(plan, run, outcome.Result.Faults, log.RandomFaults).Occurred(), log);
            run.NeedlessFaults = _needless;
        }
        else
        {
            _doOtherSeedsFail = false;
            FindNeeds(script, _case.Plan);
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
    private long? Vary(Func<object, IEnumerable<PlanElement>> elementsOf, RunLog log)
    {
        object fewer = FindNeededFaults([.. elementsOf(_case.Plan).Where(static element => element.IsFaultLine)], log.RandomFaults);
        long? sealing = FindSealing(log.Choices);
        FindNeeds(elementsOf(fewer).Where(static element => !element.IsFaultLine), fewer);

        // Several elements may cause faults of one kind, so that only the removal of all removes it.
        if (_unvaried.Kinds is not [])
        {
            Try(PlanEdits.Bare(_case.Plan), []);
        }

        return sealing;
    }

    /// <summary>Returns the plan without the lines of faults that the failure does not need.</summary>
    private object FindNeededFaults(PlanElement[] lines, IReadOnlyList<RandomFault> drawn)
    {
        static OccurredFault FaultOf(object one) =>
            one is RandomFault random ? new OccurredFault(random.Name, random.Event, Count: 1) : ((PlanElement)one).Fault!;
        static IEnumerable<long> StepsOf(IEnumerable<object> some) => some.Select(static one => FaultOf(one).Event?.Step).OfType<long>();
        object PlanWith(IEnumerable<object> kept) =>
            PlanScripts.Without(_case.Plan, lines.Except(kept.OfType<PlanElement>()).Select(static line => line.Edit.Removed!));

        Progress?.Invoke("with fewer faults", _runs);
        object[] all = [.. lines.Concat<object>(drawn).OrderBy(static one => FaultOf(one).Event?.Number)];
        var search = new FaultSearch<object>(all, kept => Try(PlanWith(kept), [.. kept.OfType<RandomFault>()]), () => !ShouldStop)
        {
            IsMinor = static one => one is RandomFault,
        };
        search.RemoveLate();
        search.RemoveEarly(static one => FaultOf(one).Name);
        IReadOnlyList<object> kept = search.Kept;
        object plan = PlanWith(kept);
        _kept = [.. kept.OfType<RandomFault>()];
        _needless = [.. StepsOf(all).Except(StepsOf(kept))];

        // Each line of the plan is one element, and so are all random faults of one kind.
        foreach (IGrouping<object, object> element in all.GroupBy(static one => (one as RandomFault)?.Name ?? one))
        {
            string name = (element.Key as PlanElement)?.Edit.Key ?? (string)element.Key;
            object[] left = [.. element.Intersect(kept)];
            CauseNeed? need = left is [] ? new CauseNeed(name, FailsAtOnce: true, 0, 0)
                : Test(name, plan, PlanWith(kept.Except(left)), [.. _kept.Except(left.OfType<RandomFault>())])
                    ?? (left.Any(search.IsNeeded) ? new CauseNeed(name, FailsAtOnce: false, 0, 0) : null);
            object[] meant = need is { IsNeeded: true } ? left : [.. element];
            VariantEnd? withOthers = need is { IsNeeded: true } && kept.Count < all.Length ? search.TryWithout(left) : null;
            OccurredFault fault = FaultOf(meant[^1]) with { Count = meant.Length };
            _needs.AddRange(need is null ? [] : [need with { Fault = fault, WithAllOthers = withOthers }]);
        }

        return plan;
    }

    private void FindNeeds(IEnumerable<PlanElement> elements, object plan)
    {
        foreach (PlanElement element in elements)
        {
            if (Test(element.Edit.Key, plan, element.Edit.Plan, _kept) is { } need)
            {
                _needs.Add(need with { Fault = element.Fault, Subject = element.Subject });
            }
        }
    }

    /// <summary>Tests a plan and its random faults without an element. Returns null if the time ran out, or the run did not end.</summary>
    private CauseNeed? Test(string name, object withElement, object plan, IReadOnlyList<RandomFault> faults)
    {
        Progress?.Invoke(name, _runs);
        VariantEnd trial = Try(plan, faults);
        if (trial is VariantEnd.Unknown or VariantEnd.FailsAlike)
        {
            return trial == VariantEnd.Unknown ? null : new CauseNeed(name, FailsAtOnce: true, 0, 0);
        }

        // If other seeds pass with the element too, it proves nothing that they pass without it.
        bool usesOthers = _doOtherSeedsFail ??= FailingOthers(withElement, _kept) > 0;
        int failing = usesOthers ? FailingOthers(plan, faults) : 0;
        return ShouldStop ? null : new CauseNeed(name, FailsAtOnce: false, failing, usesOthers ? _options.Courses : 0);
    }

    private VariantEnd Try(object plan, IReadOnlyList<RandomFault> faults) => Execute([() => _unvaried.Observe(
        RequestOf(_case.Seed, new PinnedFaults(_case.CreateChoices(), faults)),
        observed => SameFailure.TryRun(_scenario, observed, plan))]).FirstOrDefault();

    private int FailingOthers(object plan, IReadOnlyList<RandomFault> faults) =>
        Failing(plan, seed => RequestOf(seed, new PinnedFaults((_case with { Seed = seed }).CreateChoices(), faults)));

    private ScenarioRequest RequestOf(ulong seed, IChoiceSource choices) =>
        new() { Seed = seed, Choices = choices, StopAtStep = _stepsMax, Abort = _abort };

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
        int failing = Failing(
            _case.Plan, seed => RequestOf(_case.Seed, new SwitchedChoices(_case.CreateChoices(), new SeededChoices(seed), choices)));
        if (ShouldStop)
        {
            return null;
        }

        var trial = new CauseTrial(choices, _options.Courses - failing, _options.Courses);
        _trials[choices] = trial;
        return trial;
    }

    /// <summary>Counts the other seeds that fail in the same way.</summary>
    private int Failing(object plan, Func<ulong, ScenarioRequest> requestOf)
    {
        IEnumerable<ulong> seeds = Enumerable.Range(1, _options.Courses).Select(number => Seeds.Derive(_case.Seed, (ulong)number));
        return Execute([.. seeds.Select(seed => (Func<ScenarioOutcome?>)(() => SameFailure.TryRun(_scenario, requestOf(seed), plan)))])
            .Count(static trial => trial == VariantEnd.FailsAlike);
    }

    /// <summary>Returns the results of the variants that have begun in time.</summary>
    private List<VariantEnd> Execute(Func<ScenarioOutcome?>[] variants)
    {
        List<VariantEnd> trials = [];
        foreach (Func<ScenarioOutcome?>[] batch in variants.Chunk(_options.Jobs).TakeWhile(_ => !ShouldStop))
        {
            _runs += batch.Length;
            foreach (ScenarioOutcome? outcome in ParallelRunner.Run(batch, _options.Jobs, _options.Time - _clock.Elapsed, (_, _) => null))
            {
                trials.Add(SameFailure.Judge(outcome?.Result, _wanted));
                _failsWithoutFaults |= trials[^1] == VariantEnd.FailsAlike && outcome!.Result.Faults.Count == 0;
            }
        }

        return trials;
    }
}
