// Makes a failing run smaller: it takes the first smaller variant that still fails in the same way, and repeats from there until none does
// (delta debugging, Zeller and Hildebrandt 2002, over plans instead of lines). Candidates have a fixed order, and the first successful one
// in that order wins, whichever thread finishes first. The result therefore does not depend on the number of threads, unless the time runs
// out.
//
// Shrinking edits plans and whole sites of choices. A failing run of a cluster has some hundred thousand choices. Hypothesis deletes single
// choices from a list, but keyed choices have no list, and a readable plan matters more. The lowest value of a draw means "no fault", so
// lower values remove faults. Hosted programs and tests have their own passes, because their workload is not part of the plan.
//
// If its time limit is above ten seconds, shrinking first removes faults from the given run, and only then tries other seeds. A briefer
// search begins with other seeds.
using System.Diagnostics;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Runs the candidates that <see cref="IShrinkPasses"/> propose, and keeps the smallest failure. It runs only once.</summary>
/// <param name="scenario">The scenario that the case belongs to.</param>
/// <param name="failing">The run that fails.</param>
/// <param name="options">Valid limits.</param>
internal sealed class ShrinkLoop(IPlannedScenario scenario, FailingCase failing, ShrinkOptions options)
{
    private const int WarmUpFactor = 6;

    /// <summary>The report repeats the result with its events, and varies it. That takes about as long as this many plain runs.</summary>
    private const int RunsOfReport = 6;

    private const int FittedRuns = 20;

    private static readonly TimeSpan FittedMax = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan TimeMax = TimeSpan.FromDays(1);
    private static readonly TimeSpan BriefMax = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan WarmUpMax = TimeSpan.FromSeconds(30);

    /// <summary>The most that begun runs may continue after the time limit. One hosted run can take as long as a short search.</summary>
    private static readonly TimeSpan GraceMax = TimeSpan.FromSeconds(10);

    private readonly Stopwatch _clock = new();
    private TimeSpan _time = Min(options.Time, TimeMax);
    private IShrinkPasses _passes = null!;
    private CancellationToken _cancellation;
    private TimeSpan _deadline;
    private TimeSpan _lastRunTime;
    private TimeSpan _reportTime;
    private long _candidates;
    private long _accepted;
    private bool _isWarmingUp;
    private bool _wasCut;

    /// <summary>Like <see cref="Shrinker.Progress"/>.</summary>
    public Action<ScenarioOutcome, long, long>? Progress { get; init; }

    /// <summary>The number of runs after which the search ends.</summary>
    public long RunsMax { get; init; } = long.MaxValue;

    /// <summary>The outcome of the original case. A caller that knows it saves a run.</summary>
    public ScenarioOutcome First { get; set; } = null!;

    public FailingCase Smallest { get; private set; } = failing;

    /// <summary>The outcome of <see cref="Smallest"/>.</summary>
    public ScenarioOutcome Last { get; private set; } = null!;

    /// <summary>The steps of the shortest failure since <see cref="TryWithin"/> has last accepted a case.</summary>
    public long FewestSteps { get; private set; } = long.MaxValue;

    /// <summary>Whether the time limit is only a few seconds, as before a report.</summary>
    public bool IsBrief => _time <= BriefMax;

    public bool CanContinue => TimeLeft > TimeSpan.Zero && _candidates < RunsMax && !_cancellation.IsCancellationRequested;

    private TimeSpan TimeLeft => _deadline - Min(_deadline, _clock.Elapsed + _reportTime);

    /// <summary>Returns null if the case does not fail. After a cancellation, it returns the smallest case so far.</summary>
    public ShrinkReport? Run(IShrinkPasses passes, CancellationToken cancellation)
    {
        if (_clock.IsRunning)
        {
            throw new InvalidOperationException("a shrinker runs once");
        }

        _clock.Start();
        (_passes, _cancellation, _isWarmingUp) = (passes, cancellation, passes.StartsProcesses);
        First ??= scenario.Run(RequestOf(Smallest) with { Abort = cancellation }, Smallest.Plan);
        if (First.Result.Violation is null)
        {
            return null;
        }

        TimeSpan fitted = options.FitsRuns && First.Result.Builds.Count > 0 ? Min(_clock.Elapsed * FittedRuns, FittedMax) : TimeSpan.Zero;
        _time = fitted > _time ? fitted : _time;
        _deadline = _isWarmingUp ? _clock.Elapsed + Min(_time * WarmUpFactor, _time + WarmUpMax) : _time;
        ReserveTimeForReport(_isWarmingUp ? TimeSpan.Zero : _clock.Elapsed);
        Keep(Smallest, First);
        PreemptionPasses.Apply(this, passes);
        return new ShrinkReport(Smallest, First, Last, _candidates, _accepted, _clock.Elapsed, IsFinished: CanContinue && !_wasCut)
        {
            IsOfOtherSchedule = passes.IsOfOtherSchedule(Smallest),
        };
    }

    /// <summary>Runs passes that may use only a share of the remaining time.</summary>
    public void WithinShare(double share, Action passes)
    {
        TimeSpan withheld = TimeLeft * (1 - share);
        _deadline -= withheld;
        passes();
        _wasCut |= !CanContinue;
        _deadline += withheld;
    }

    /// <summary>Accepts candidates of a pass until it has no untried ones. Returns whether it has accepted any.</summary>
    /// <param name="pass">Lists the variants of <see cref="Smallest"/>. Is called again after each success.</param>
    /// <param name="accepts">A further condition for a candidate that fails in the same way.</param>
    public bool Repeat(Func<IEnumerable<ShrinkCandidate>> pass, Func<FailingCase, ScenarioOutcome, bool>? accepts = null)
    {
        long before = _accepted;
        HashSet<string> tried = [];
        while (CanContinue && TryFirst(pass(), tried, accepts))
        {
        }

        return _accepted > before;
    }

    /// <summary>Accepts a case if it fails in the same way.</summary>
    public bool Try(FailingCase candidate) => TryFirst([new ShrinkCandidate(string.Empty, candidate)], []);

    /// <summary>Accepts a case if it fails in the same way within a number of steps, even if its run is longer.</summary>
    public VariantEnd TryWithin(long stepsMax, FailingCase candidate)
    {
        ScenarioOutcome? outcome = Execute([(RequestOf(candidate), candidate.Plan)], stepsMax)[0];
        VariantEnd result = SameFailure.Judge(outcome?.Result, First.Result.Violation!);
        if (result == VariantEnd.FailsAlike)
        {
            FewestSteps = long.MaxValue;
            Accept(candidate, outcome!);
        }

        return result;
    }

    /// <summary>Accepts the first candidate that fails in the same way, and whose key is not in <paramref name="tried"/>.</summary>
    public bool TryFirst(
        IEnumerable<ShrinkCandidate> candidates, HashSet<string> tried, Func<FailingCase, ScenarioOutcome, bool>? accepts = null)
    {
        foreach (ShrinkCandidate[] batch in candidates.Where(one => !tried.Contains(one.Key)).Chunk(options.Jobs))
        {
            if (!CanContinue)
            {
                return false;
            }

            ScenarioOutcome?[] outcomes = Execute([.. batch.Select(static one => (RequestOf(one.Case), one.Case.Plan))]);
            foreach (((string key, FailingCase candidate), ScenarioOutcome? outcome) in batch.Zip(outcomes))
            {
                tried.Add(key);
                if (outcome is not null && IsSame(outcome) && accepts?.Invoke(candidate, outcome) != false)
                {
                    Accept(candidate, outcome);
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>For runs that cost less than the start of a thread: executes a whole search on one, and accepts its result.</summary>
    /// <param name="search">
    /// Returns a smaller plan, or null. Its argument runs a plan, and returns the outcome if that fails in the same way in time.
    /// </param>
    public void Search(Func<Func<object, ScenarioOutcome?>, object?> search)
    {
        ScenarioOutcome? RunPlan(object plan)
        {
            _candidates++;
            return SameFailure.TryRun(scenario, RequestOf(Smallest), plan) is { } outcome && IsSame(outcome) ? outcome : null;
        }

        (object?, ScenarioOutcome?) Find() =>
            search(plan => CanContinue ? RunPlan(plan) : null) is { } best ? (best, RunPlan(best)) : default;

        TimeSpan left = TimeLeft;
        if (ParallelRunner.Run<(object?, ScenarioOutcome?)>([Find], jobs: 1, left, static (_, _) => default)[0] is ({ } found, { } last))
        {
            Accept(Smallest with { Plan = found }, last);
        }
    }

    /// <summary>Runs a case without accepting it. Returns null if the search has ended, or the scenario throws.</summary>
    /// <param name="variant">The case.</param>
    /// <param name="view">Adds observers to its request.</param>
    public ScenarioOutcome? Observe(FailingCase variant, Func<ScenarioRequest, ScenarioRequest>? view = null) =>
        CanContinue ? Execute([(view?.Invoke(RequestOf(variant)) ?? RequestOf(variant), variant.Plan)])[0] : null;

    /// <summary>Whether a run fails in the same way as the original.</summary>
    public bool IsSame(ScenarioOutcome outcome) =>
        outcome.Result.Violation is { } violation && SameFailure.IsSame(violation, First.Result.Violation!);

    /// <summary>Returns <see cref="Smallest"/> with each of the plans.</summary>
    public IEnumerable<ShrinkCandidate> With(IEnumerable<PlanEdit> edits) =>
        edits.Select(edit => new ShrinkCandidate(edit.Key, Smallest with { Plan = edit.Plan }));

    /// <summary>Tries each plan with other seeds: what one seed hits in its thousandth operation, another may hit in its first.</summary>
    public IEnumerable<ShrinkCandidate> WithSeeds(IEnumerable<PlanEdit> edits, int seeds) => edits.SelectMany(
        _ => Enumerable.Range(1, seeds),
        (edit, seed) => new ShrinkCandidate($"{edit.Key} with seed {seed}", Smallest with { Plan = edit.Plan, Seed = (ulong)seed }));

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;

    private static ScenarioRequest RequestOf(FailingCase variant) => new() { Seed = variant.Seed, Choices = variant.CreateChoices() };

    private void Accept(FailingCase smaller, ScenarioOutcome outcome)
    {
        Keep(smaller, outcome);
        _accepted++;
        ReserveTimeForReport(_lastRunTime);
        Progress?.Invoke(outcome, _candidates, _accepted);
    }

    private void ReserveTimeForReport(TimeSpan runTime) =>
        _reportTime = options.IncludesReport ? Min(_time / 2, runTime * RunsOfReport) : TimeSpan.Zero;

    private void Keep(FailingCase smaller, ScenarioOutcome outcome) =>
        (Smallest, Last, FewestSteps) = (_passes.Settle(smaller, outcome), outcome, Math.Min(FewestSteps, outcome.Result.Steps));

    private ScenarioOutcome?[] Execute((ScenarioRequest Request, object Plan)[] runs, long? steps = null)
    {
        long stepsMax = steps ?? _passes.StepsMax(this);
        TimeSpan begun = _clock.Elapsed;
        TimeSpan grace = _passes.StartsProcesses ? Min(_time, GraceMax) : TimeSpan.Zero;
        TimeSpan left = TimeLeft + grace;
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(_cancellation);
        abort.CancelAfter(left);
        CancellationToken token = abort.Token;
        ScenarioOutcome?[] outcomes = ParallelRunner.Run(
            [.. runs.Select(run => (Func<ScenarioOutcome?>)(() =>
                SameFailure.TryRun(scenario, run.Request with { StopAtStep = stepsMax, Abort = token }, run.Plan)))],
            options.Jobs, left, static (_, _) => null);
        _candidates += runs.Length;
        _lastRunTime = _isWarmingUp ? TimeSpan.Zero : _clock.Elapsed - begun;
        if (_isWarmingUp)
        {
            (_deadline, _isWarmingUp) = (_clock.Elapsed + _time, false);
        }

        return outcomes;
    }
}
