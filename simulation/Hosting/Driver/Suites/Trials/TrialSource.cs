using System.Runtime.ExceptionServices;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>Supplies the runs of trials to a campaign, in stages. A stage is planned after all runs of the previous one.</summary>
internal sealed class TrialSource(ITestAssembly assembly, SoloTrial[] tests, SuiteOptions options, TimeProvider clock) : ICaseSource
{
    private const double SoloShare = 0.6;
    private const double OrderShare = 0.08;
    private const double PairShare = 0.32;
    private const double FaultShare = 3;
    private const double SuspectShare = 0.1;

    private readonly long _start = clock.GetTimestamp();
    private readonly CpuClock? _cpu = options.CpuTime is null ? null : new CpuClock(countsChildren: true);
    private readonly HashSet<string?> _failing = [];
    private readonly HashSet<(string? Test, string Signature)> _reported = [];
    private Stage _stage;
    private TrialShare[] _shares = [];
    private (TimeSpan? Time, TimeSpan? Cpu) _budget;
    private (TimeSpan? Time, TimeSpan? Cpu) _stageEnd;
    private long _started;
    private long _runs;

    private enum Stage
    {
        Quiet,
        Exploring,
        Suspects,
    }

    /// <summary>Is called after each run.</summary>
    public Action<SuiteProgress>? Progressed { get; init; }

    /// <summary>Is called for the first run in which a test fails in each way.</summary>
    public Action<TestRun, TestRunResult>? Failed { get; init; }

    /// <summary>A process that Ctrl-C has ended is not a failure of its test, so no run counts after this is cancelled.</summary>
    public CancellationToken Cancellation { get; init; }

    /// <summary>Each trial orders its own results.</summary>
    public bool IsOrdered => false;

    /// <summary>The trials of several tests, and those with faults.</summary>
    public Trial[] Further { get; private set; } = [];

    public ReversalTrial[] Reversals { get; private set; } = [];

    public IReadOnlyList<SharedField> Fields { get; private set; } = [];

    /// <summary>The latest passing run that the campaign has repeated with another result; null if there is none.</summary>
    public TestRun? Unrepeated { get; private set; }

    public SuiteProgress Progress => new(tests.Length, _runs, _failing.Count, IsExplaining: false);

    private TimeSpan Elapsed => clock.GetElapsedTime(_start);

    public RunCase? Next()
    {
        if (_started < tests.Length)
        {
            return Start(tests[_started], share: null);
        }

        RunCase? next = NextOfStage();
        while (next is null && _runs == _started && _stage != Stage.Suspects)
        {
            BeginStage(_stage + 1);
            next = NextOfStage();
        }

        return next;
    }

    public IReadOnlyList<RunCase> Observe(RunDigest run)
    {
        if (Cancellation.IsCancellationRequested)
        {
            return [];
        }

        if (run.Exception is { } exception)
        {
            ExceptionDispatchInfo.Throw(exception);
        }

        var tried = (TrialCase)run.Case;
        TestRunResult result = TestResults.Of(run.Result)!;
        tried.Trial.Complete(tried.Number, tried.Tests, result, tried.Elapsed);
        tried.Share?.Elapsed += tried.Elapsed;
        if (result.IsFailure)
        {
            _failing.Add(result.Test);
            if (result.Verdict != TestVerdict.Leak && _reported.Add((result.Test, result.Signature)))
            {
                Failed?.Invoke(tried.Tests, result);
            }
        }
        else if (run.Violation is { Class: ViolationClass.Nondeterminism })
        {
            Unrepeated = tried.Tests;
        }

        _runs++;
        Progressed?.Invoke(Progress);
        return [];
    }

    // The later stages get at least half of a limit.
    private static TimeSpan? Left(TimeSpan? limit, TimeSpan? used) => used > limit / 2 ? limit / 2 : limit - used;

    private TrialCase? NextOfStage()
    {
        if (Elapsed >= _stageEnd.Time || _cpu?.HasReached(_stageEnd.Cpu) == true)
        {
            return null;
        }

        return _shares.OrderBy(static share => share.Load).Select(share => share.Next() is { } trial ? Start(trial, share) : null)
            .FirstOrDefault(static next => next is not null);
    }

    private void BeginStage(Stage stage)
    {
        _stage = stage;
        _shares = stage == Stage.Exploring ? PlanExploration() : PlanSuspects();
        double part = stage == Stage.Exploring ? 1 - SuspectShare : SuspectShare;
        _stageEnd = (Elapsed + (_budget.Time * part), _cpu?.Elapsed + (_budget.Cpu * part));
    }

    private TrialShare[] PlanExploration()
    {
        _budget = (Left(options.Time, Elapsed), Left(options.CpuTime, _cpu?.Elapsed));
        var combinations = new Combinations(tests, options);
        Trial[] orders = [.. combinations.Prerequisites(), .. combinations.Orders()], pairs = [.. combinations.Pairs()];
        Trial[] faults =
        [
            .. tests.Where(test => options.InjectsFaults && test.Quiet!.Verdict is TestVerdict.Passed or TestVerdict.Leak)
                .Select(test => new FaultTrial(test.Test, assembly, options)),
        ];
        (Further, Fields) = ([.. orders, .. pairs, .. faults], combinations.Fields);
        return [new(FaultShare, faults), new(SoloShare, tests), new(OrderShare, orders), new(PairShare, pairs)];
    }

    // A test that has failed beside another may simply be flaky, and in a large suite it has had too few seeds alone to show that.
    // A data race that has failed no test so far may do so in its other order.
    private TrialShare[] PlanSuspects()
    {
        var victims = Further.SelectMany(static trial => trial.Failures).Select(static failure => failure.Result.Test).ToHashSet();
        Reversals =
        [
            .. tests.Where(static test => !test.AlwaysFails).Concat<Trial>(Further.OfType<CombinedTrial>())
                .Where(static trial => trial.RacingPairs.Count > 0 && !trial.Failures.Any(static failure => failure.IsError))
                .Select(static trial => new ReversalTrial(trial)),
        ];
        return [new(1, Reversals), new(1, tests.Where(test => victims.Contains(test.Test.Name)))];
    }

    private TrialCase Start(Trial trial, TrialShare? share)
    {
        (long number, TestRun run) = trial.Start();
        return new TrialCase(++_started, trial, number, run, share, clock) { Plan = TestPlan.CaseOf(assembly.Plan, run).Plan };
    }

    // All tests have the same seeds, so the campaign samples the runs that it repeats by their position instead.
    private sealed record TrialCase(long Position, Trial Trial, long Number, TestRun Tests, TrialShare? Share, TimeProvider Clock)
        : RunCase((ulong)Position)
    {
        /// <summary>The time of the first run. A trial is not charged for a repetition.</summary>
        public TimeSpan Elapsed { get; private init; }

        public override (ScenarioOutcome Outcome, RunCase Repeatable) RunFirst(IScenario scenario, ScenarioRequest request, bool mayRepeat)
        {
            long start = Clock.GetTimestamp();
            return (Run(scenario, request), this with { Elapsed = Clock.GetElapsedTime(start) });
        }

        public override ScenarioOutcome Run(IScenario scenario, ScenarioRequest request) =>
            ((IPlannedScenario)scenario).Run(request with { Seed = Tests.Seed }, Plan!);
    }
}
