// A hosted run takes a thousand times as long as a scenario's, and its workload is not part of the plan. So the search begins with edits
// that usually succeed, and tries other seeds last. As in Shrinker, the first success in a fixed order wins, whichever run ends first.

using System.Diagnostics;
using System.Globalization;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Failures;

/// <summary>Shrinks one failure of hosted programs. An instance runs only once.</summary>
/// <param name="scenario">Executes hosted plans, in warm processes if it has a pool.</param>
/// <param name="failing">The run that fails.</param>
/// <param name="options">The limits of the search.</param>
internal sealed class HostedShrinker(IPlannedScenario scenario, FailingCase failing, ShrinkOptions options)
{
    private const int StepsFactor = 4;
    private const long StepsMin = 50_000;
    private const int SeedsPerEdit = 4;
    private const int WarmUpFactor = 6;

    private static readonly TimeSpan TimeMax = TimeSpan.FromDays(1);

    /// <summary>The most that begun runs may continue after the time limit. One run can take as long as a short search.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    /// <summary>The first candidates start the warm processes, which takes longer than many later ones. They get extra time.</summary>
    private static readonly TimeSpan WarmUpMax = TimeSpan.FromSeconds(30);

    private FailingCase _smallest = failing;
    private ScenarioOutcome? _last;
    private SameFailure? _same;
    private CancellationToken _stop;
    private Action? _endWarmUp;
    private long _stepsMax;
    private long _candidates;
    private long _accepted;

    /// <summary>Like <see cref="Shrinker.Progress"/>.</summary>
    public Action<ScenarioOutcome, long, long>? Progress { get; init; }

    private HostedPlan Plan => (HostedPlan)_smallest.Plan;

    private long Faults => RunFaults.Count(Plan, _last!.Result);

    /// <summary>Returns null if the case does not fail. After a cancellation, it returns the smallest case so far.</summary>
    public ShrinkReport? Run(CancellationToken cancellation)
    {
        options.Validate();
        var clock = Stopwatch.StartNew();
        _smallest = _smallest with { Plan = Plan with { Faults = RunFaults.ListedIn(Plan) } };
        HashSet<string> logged = [];
        ScenarioOutcome first = _last = scenario.Run(
            new ScenarioRequest { Seed = _smallest.Seed, TraceListener = Note, Abort = cancellation }, Plan);
        if (first.Result.Violation is not { } wanted)
        {
            return null;
        }

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        TimeSpan time = options.Time < TimeMax ? options.Time : TimeMax;
        Allow(time * WarmUpFactor < WarmUpMax ? time * WarmUpFactor : time + WarmUpMax);
        _endWarmUp = () => Allow(time);
        (_stop, _same) = (stop.Token, new SameFailure(scenario, wanted, abort.Token));
        _stepsMax = Math.Max(StepsMin, first.Result.Steps * StepsFactor);
        HostedFault[] begun = [.. Plan.Faults!.Where(fault => HasBegun(fault, first.Result, logged))];
        Try(CaseEdits.WithoutUnused(Plan, begun, first.Result).Select(edit => (edit.Key, _smallest with { Plan = edit.Plan })), []);
        Search();
        return new ShrinkReport(_smallest, first, _last, _candidates, _accepted, clock.Elapsed, !stop.IsCancellationRequested);

        void Allow(TimeSpan left)
        {
            stop.CancelAfter(left);
            abort.CancelAfter(left + (time < Grace ? time : Grace));
        }

        void Note(TraceRecord happened)
        {
            if (happened is { Kind: TraceKind.Fault, Text: { } text })
            {
                logged.Add(text);
            }
        }
    }

    // The event log describes the fault of a system as the step of a script.
    private static bool HasBegun(HostedFault fault, RunResult run, HashSet<string> logged)
    {
        if (fault.Event is null)
        {
            return fault.From <= run.VirtualTime;
        }

        string source = fault.Machine.Split(HostedFault.Separator)[0];
        string trigger = StepText.Of(new HostedEvent(fault.Event, source) { Number = fault.Skip + 1 });
        return logged.Contains(fault.ToString()) || logged.Any(text => text.EndsWith(trigger, StringComparison.Ordinal));
    }

    private void Search()
    {
        HashSet<string> reseeded = [];
        do
        {
            // Without its faults, a run may no longer need its options, and the other way round.
            Apply(CaseEdits.WithoutGroups);
            while (Apply(CaseEdits.WithoutFaults) && Apply(CaseEdits.WithoutGroups))
            {
            }

            Apply(CaseEdits.WithoutOptions);
        }
        while (Faults > 1 && Try(WithOtherSeeds(), reseeded, faultsMax: Faults - 1));

        Apply(CaseEdits.WithRoundFaults);
    }

    /// <summary>Accepts edits with the same seed until none is left. Returns whether it has accepted any.</summary>
    private bool Apply(Func<HostedPlan, IEnumerable<PlanEdit>> pass)
    {
        long before = _accepted;
        HashSet<string> tried = [];
        while (Try(pass(Plan).Select(edit => (edit.Key, _smallest with { Plan = edit.Plan })), tried))
        {
        }

        return _accepted > before;
    }

    /// <summary>A failure that chance has caused in one seed may have a single listed fault as its cause in another.</summary>
    private IEnumerable<(string Key, FailingCase Case)> WithOtherSeeds()
    {
        HostedPlan plan = Plan;
        IEnumerable<(string, FailingCase)> Reseeded(IEnumerable<PlanEdit> edits) => edits.SelectMany(
            static _ => Enumerable.Range(1, SeedsPerEdit),
            (edit, seed) => (KeyOf($"{edit.Key} for {Faults}", seed), FailingCase.Of((ulong)seed, edit.Plan)));
        IEnumerable<PlanEdit> withoutOne = CaseEdits.WithoutFaults(plan)
            .Where(edit => ((HostedPlan)edit.Plan).Faults!.Count == plan.Faults!.Count - 1).DistinctBy(static edit => edit.Key);
        return Reseeded(CaseEdits.WithLessChance(plan)).Concat(Reseeded(withoutOne));
    }

    private static string KeyOf(string edit, int seed) => string.Create(CultureInfo.InvariantCulture, $"{edit}, seed {seed}");

    /// <summary>Accepts the first candidate that has not been tried, and fails in the same way.</summary>
    private bool Try(IEnumerable<(string Key, FailingCase Case)> candidates, HashSet<string> tried, long faultsMax = long.MaxValue)
    {
        foreach ((string Key, FailingCase Case)[] batch in candidates.Where(one => !tried.Contains(one.Key)).Chunk(options.Jobs))
        {
            if (_stop.IsCancellationRequested)
            {
                return false;
            }

            ScenarioOutcome?[] outcomes = ParallelRunner.Run(
                [.. batch.Select(one => (Func<ScenarioOutcome?>)(() => _same!.Find(one.Case, _stepsMax)))], options.Jobs, TimeMax,
                static (_, _) => null);
            _candidates += batch.Length;
            _endWarmUp?.Invoke();
            _endWarmUp = null;
            foreach (((string key, FailingCase candidate), ScenarioOutcome? outcome) in batch.Zip(outcomes))
            {
                tried.Add(key);
                if (outcome is { Result: RunResult result } && RunFaults.Count((HostedPlan)candidate.Plan, result) <= faultsMax)
                {
                    (_smallest, _last) = (candidate, outcome);
                    _accepted++;
                    Progress?.Invoke(outcome, _candidates, _accepted);
                    return true;
                }
            }
        }

        return false;
    }
}
