using System.Runtime.ExceptionServices;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// The Explorer asks for one run at a time, and reports each result. This class decides which series gets that run. First, every test runs
// once without disturbances, which shows its cost, its requests and the static fields that it uses. The later stages are planned from that:
// the trials of routes, which may begin among those first runs, then further seeds and combinations of tests, and last the variants of
// suspicious runs.
/// <summary>Supplies the runs of series to a campaign, in stages. Only the trials of routes overlap with the previous stage.</summary>
internal sealed class SeriesSource(ITestAssembly assembly, SoloSeries[] tests, SuiteOptions options, TimeProvider clock, TimeSpan startUp)
    : ICaseSource
{
    private const double SuspectShare = 0.1;
    private const double RetryPart = 0.3;

    private readonly RunTimeouts _timeouts = new(options, startUp);
    private readonly FirstRuns _first = new(tests, options.OnlyTrials ? null : RunTimeouts.LeastOf(options), options.InjectsFaults);
    private readonly ILookup<TestMethod, SoloSeries> _solos = tests.ToLookup(static test => test.Test);
    private readonly List<SeriesRun> _running = [];
    private readonly HashSet<string?> _failing = [];
    private readonly HashSet<(string? Test, string Signature)> _reported = [];
    private StageClock _time = new(options, clock);
    private Stage _stage;
    private SeriesShare[] _shares = [];
    private long _started;
    private long _runs;

    // How much more time the trials have had than the first runs; null until a test has passed.
    private TimeSpan? _leadOfTrials;
    private (string Test, string Message)? _obstacle;

    private enum Stage
    {
        Quiet,
        TryingRoutes,
        Exploring,
        Suspects,
    }

    /// <summary>Is called after each run, and at short intervals.</summary>
    public Action<SuiteProgress>? Progressed { get; init; }

    /// <summary>Is called for the first run in which a test fails in each way.</summary>
    public Action<TestRun, TestRunResult>? Failed { get; init; }

    /// <summary>Is called after each run that has confirmed a failure of a request.</summary>
    public Action<RequestSearches>? Confirmed { get; init; }

    /// <summary>The listed tests, and the generated ones so far.</summary>
    public SoloSeries[] Tests => [.. tests, .. Searches.Generated];

    /// <summary>The tests to explore and report. The others, which belong to other shards, only show their requests.</summary>
    public SoloSeries[] OwnTests => Array.FindAll(Tests, test => options.Selects(test.Test));

    /// <summary>A process that Ctrl-C has ended is not a failure of its test, so no run counts after this is cancelled.</summary>
    public CancellationToken Cancellation { get; init; }

    /// <summary>Each series orders its own results.</summary>
    public bool IsOrdered => false;

    public FurtherSeries Further { get; } = new(assembly, tests, options);

    public RequestSearches Searches { get; } = new(assembly.Path, tests, options);

    /// <summary>Whether a search has replaced the seeds of the passing tests.</summary>
    public bool OmitsSeeds => (options.OnlyTrials && !Searches.IsEmpty) || options.Routes is not [] || options.OnlyPreemptions
        || (options.InjectsFaults && assembly.Plan.Http is not null);

    /// <summary>The tests of which a further run has been stopped as slow, and so has no verdict.</summary>
    public HashSet<TestMethod> SetAside { get; } = [];

    /// <summary>The latest passing run that the campaign has repeated with another result; null if there is none.</summary>
    public TestRun? Unrepeated { get; private set; }

    public SuiteProgress Progress => new(tests.Length + Searches.Generated.Count(), _runs, _failing.Count, IsExplaining: false)
    {
        Reached = _stage == Stage.Quiet && !Searches.IsGenerating ? Tests.Count(static test => test.Quiet is not null) : null,
        Search = _stage == Stage.TryingRoutes || (_stage == Stage.Quiet && Searches.IsGenerating)
            ? Searches.Progress().Within(_time.TimeLeft) : null,
        Obstacle = _obstacle,
        Slow =
        [
            .. _running.Where(static run => run is { Tests.Tests: [_], IsTrial: false })
                .Where(run => run.WarmAge >= RunTimeouts.Slow + startUp)
                .Select(static run => run.Tests.Tests[0].Name).Distinct(),
        ],
    };

    private bool AreTrialsTimed => options is { InjectsFaults: true, OnlyTrials: false };

    /// <summary>Stops the runs that take too long. The campaign calls it at short intervals.</summary>
    public void Watch()
    {
        bool isOverdue = options.StopsSlowRuns && _time.CheckOverdue();

        // A further run has a limit of its own, at which it is reported. To stop it earlier would hide that it hangs.
        _running.FindAll(run => (isOverdue && run.Share is null) || run.WarmAge >= run.TimeLimit()).ForEach(static run => run.Stop());
        Progressed?.Invoke(Progress);
    }

    /// <summary>Continues after <see cref="RequestSearches.OnlyFirstPass"/>, with new limits.</summary>
    public void Resume(SuiteOptions limits)
    {
        (_time, Searches.OnlyFirstPass) = (new(limits, clock), false);
        if (AreTrialsTimed)
        {
            _time.Begin(1);
        }
    }

    public RunCase? Next()
    {
        // The campaign does not pass a run without a result to Observe.
        _running.FindAll(static run => run.HasStopped).ForEach(Withdraw);
        bool haveAllTestsRun = _first.IsEmpty && !Searches.IsGenerating && _running.TrueForAll(static run => run.IsTrial);
        if (_stage == Stage.Quiet && haveAllTestsRun)
        {
            BeginStage(Stage.TryingRoutes);
        }

        RunCase? next = NextOfStage();
        while (next is null && _running is [] && _stage < (Searches.OnlyFirstPass ? Stage.TryingRoutes : Stage.Suspects))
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

        SeriesRun tried = ((SeriesCase)run.Case).Tried;
        if (run.Exception is OperationCanceledException && tried.IsStopRequested)
        {
            Withdraw(tried);
            return [];
        }

        if (run.Exception is { } exception)
        {
            ExceptionDispatchInfo.Throw(exception);
        }

        End(tried, () => Count(tried, run));
        Progressed?.Invoke(Progress);
        return [];
    }

    private void Count(SeriesRun tried, RunDigest run)
    {
        TestRunResult result = TestResults.Of(run.Result)!;
        tried.Series.Complete(tried.Number, tried.Tests, result, tried.Elapsed!.Value);
        if (tried is { Series: SoloSeries test, Number: 0 })
        {
            _timeouts.OnFirstRunEnded(tried.Elapsed!.Value);
            Admit(test);
        }

        if (tried.IsTrial && Searches.Update())
        {
            Confirmed?.Invoke(Searches);
        }

        if (tried.Series is SharedSeries shared)
        {
            Separate(shared);
        }
        else if (tried.ShowsFailure(result))
        {
            _failing.Add(result.Test);
            if (!tried.IsTrial && result.Verdict != TestVerdict.Leak && _reported.Add((result.Test, result.Signature)))
            {
                Failed?.Invoke(tried.Tests, result);
            }
        }
        else if (run.Violation is { Class: ViolationClass.Nondeterminism })
        {
            Unrepeated = tried.Tests;
        }

        if (run.Violation is { Class: ViolationClass.Nondeterminism })
        {
            Further.Retract(tried.Tests);
        }

        _runs++;
    }

    private void End(SeriesRun run, Action count)
    {
        _running.Remove(run);
        run.Share?.Elapsed += run.Elapsed ?? run.Age;
        run.Dispose();
        if (run is { Series: SoloSeries test, Number: 0 })
        {
            _first.End(test, count);
        }
        else
        {
            count();
        }

        if (_leadOfTrials is { } lead)
        {
            _leadOfTrials = lead + run.SignedTime;
        }
        else if (run.Series is SoloSeries { Quiet.HasPassed: true })
        {
            _leadOfTrials = TimeSpan.Zero;
        }
    }

    private void Withdraw(SeriesRun run)
    {
        _timeouts.OnStopped();
        End(run, () => CountStopped(run));
    }

    private void CountStopped(SeriesRun run)
    {
        run.Series.Withdraw(run.Number, run.Age);
        run.Series.IsSlow |= run.WarmAge >= (run.TimeLimit() ?? RunTimeouts.Slow);
        SetAside.UnionWith(run.Share is not null && run.Series.IsSlow ? run.Tests.Tests : []);
        if (_stage == Stage.Quiet && run.Series is SoloSeries test && _solos.Contains(test.Test))
        {
            _first.SetAside(test);
        }
        else if (run.Series is SharedSeries shared)
        {
            Separate(shared);
        }
    }

    // A test that has passed in a shared run still gets a run of its own with seed 0, as time permits.
    private void Separate(SharedSeries shared)
    {
        foreach (SoloSeries test in shared.Tests.Where(one => one.Quiet is null || options.Selects(one.Test)))
        {
            Action<SoloSeries> schedule = test.Quiet is null ? _first.RunAlone : Further.AddSeeds;
            schedule(test);
        }
    }

    private void Admit(SoloSeries test)
    {
        test.IsSlow = false;
        _first.Observe(test);
        if (!options.Selects(test.Test))
        {
            return;
        }

        if (test.Quiet is { Verdict: TestVerdict.NotSimulated } refused && tests.Length > 1)
        {
            _obstacle ??= (test.Test.Name, refused.Message);
        }

        Further.Admit(test);
    }

    private SeriesCase? NextOfStage() => _stage switch
    {
        _ when _time.IsOver => null,
        Stage.Quiet => Start(NextAmongFirstRuns()),
        Stage.TryingRoutes => Start(Searches.Next(nextTest: static () => null, TimeSpan.Zero, timeLeft: null)),
        Stage.Exploring when IsRetryDue() && _first.NextAside() is { } slow => Start(slow),
        Stage.Exploring => NextOfShares() ?? Start(_first.Next() ?? _first.NextAside()),
        _ => NextOfShares(),
    };

    private RunSeries? NextAmongFirstRuns()
    {
        Searches.AdmitEarly(_first.OrderBefore(_running));
        TimeSpan lead = _running.Aggregate(_leadOfTrials ?? TimeSpan.Zero, static (sum, run) => sum + run.SignedTime);
        return Searches.Next(() => _first.NextShared() ?? (RunSeries?)_first.Next(), lead, _time.MeasureLeft());
    }

    // Near the end, one worker gives the tests that were set aside a second chance.
    private bool IsRetryDue() => _running.TrueForAll(static run => run.Share is not null) && _time.HasAtMost(RetryPart);

    private SeriesCase? NextOfShares() => _shares.OrderBy(static share => share.Load).Select(share => Start(share.Next(), share))
        .FirstOrDefault(static next => next is not null);

    private void BeginStage(Stage stage)
    {
        _stage = stage;
        if (stage == Stage.TryingRoutes)
        {
            Searches.AdmitAll(_first.OrderBefore(_running));
            if (AreTrialsTimed)
            {
                _time.Begin(1);
            }

            return;
        }

        if (stage == Stage.Exploring && AreTrialsTimed)
        {
            _time.KeepRest();
        }

        _shares = stage == Stage.Exploring
            ? Further.PlanExploration(OwnTests, Searches, OmitsSeeds) : Further.PlanSuspects(OmitsSeeds ? [] : OwnTests);
        _time.Begin(stage == Stage.Exploring ? 1 - SuspectShare : SuspectShare);
    }

    private SeriesCase? Start(RunSeries? series, SeriesShare? share = null)
    {
        if (series is null)
        {
            return null;
        }

        var run = new SeriesRun(series, share, clock);
        _running.Add(run);
        run.TimeLimit = TimeLimitOf(run);
        return new SeriesCase(++_started, run) { Plan = TestPlan.CaseOf(assembly.Plan, run.Tests).Plan };
    }

    private Func<TimeSpan?> TimeLimitOf(SeriesRun run)
    {
        if (run.Share is null)
        {
            bool isFirstRun = _stage == Stage.Quiet && run.Series is SoloSeries test && _solos.Contains(test.Test);
            return isFirstRun && tests.Length > 1 && !options.OnlyTrials ? _timeouts.TakeForFirstRun() : run.TimeLimit;
        }

        var expected = new TimeSpan(run.Tests.Tests.SelectMany(test => _solos[test]).Sum(static solo => solo.Cost.Ticks));
        return () => _timeouts.ForFurtherRun(expected);
    }
}
