using SimGraph.Hosting.Suites.Trials;

namespace SimGraph.Hosting.Suites;

/// <summary>Explores the tests of one assembly: each once, and then with further seeds, in other orders, and in parallel pairs.</summary>
/// <param name="assembly">Executes the runs.</param>
/// <param name="options">What to explore.</param>
/// <param name="clock">Measures the cost of runs.</param>
/// <param name="progress">Is called after each run, by one thread at a time.</param>
internal sealed class SuiteCampaign(
    ITestAssembly assembly, SuiteOptions options, TimeProvider clock, Action<SuiteProgress>? progress = null)
{
    private const double SoloShare = 0.6;
    private const double OrderShare = 0.08;
    private const double PairShare = 0.32;
    private const double VictimShare = 0.1;

    private readonly SuiteOptions _options = options.Validated();
    private readonly Lock _gate = new();
    private readonly HashSet<string?> _failing = [];
    private SoloTrial[] _tests = [];
    private Trial[] _combined = [];
    private IReadOnlyList<SharedField> _fields = [];
    private long _runs;

    /// <summary>Lists the tests of an assembly, in the order of its framework.</summary>
    /// <exception cref="FormatException">The tests cannot be listed.</exception>
    public static IReadOnlyList<TestMethod> List(ITestAssembly assembly, CancellationToken cancellation)
    {
        TestRunResult listing = assembly.Run(new TestRun([], TestRun.QuietSeed), cancellation);
        cancellation.ThrowIfCancellationRequested();
        return listing.Found.Count == 0 && listing.Verdict is not (TestVerdict.Passed or TestVerdict.Skipped)
            ? throw new FormatException($"the tests of {assembly.Path} cannot be listed:\n  {listing.Message}") : listing.Found;
    }

    /// <summary>Call it once. After a cancellation, the report has what was found until then.</summary>
    /// <exception cref="FormatException">The tests cannot be listed.</exception>
    public SuiteReport Run(CancellationToken cancellation)
    {
        long start = clock.GetTimestamp();
        string name = Path.GetFileNameWithoutExtension(assembly.Path);
        TestFinding[]? findings = null;
        try
        {
            _tests = [.. List(assembly, cancellation).Where(_options.Selects).Select(test => new SoloTrial(test, _options))];
            long quietStart = clock.GetTimestamp();
            Workers.For(_tests.Length, _options.Jobs, index => Execute(_tests[index], _tests[index].Start(), cancellation), cancellation);
            TimeSpan? left = _options.Time - clock.GetElapsedTime(quietStart);
            Explore(left < _options.Time / 2 ? _options.Time / 2 : left, cancellation);
            progress?.Invoke(new SuiteProgress(_tests.Length, _runs, _failing.Count, IsExplaining: true));
            findings = SuiteFindings.Of(name, _tests, _combined, _fields);
            new FindingReview(assembly, _options, clock).Refine(findings, cancellation);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            findings ??= SuiteFindings.Of(name, _tests, _combined, _fields);
        }

        TestTotals[] totals =
        [
            .. _tests.Where(static test => test.Quiet is not null)
                .Select(test => new TestTotals(name, test.Test, test.Quiet!.Verdict, test.Runs, test.Elapsed)),
        ];
        return new SuiteReport(totals, [.. findings.OrderBy(static finding => finding.Rank)], clock.GetElapsedTime(start))
        {
            CombinedRuns = _combined.Sum(static trial => (long)trial.Runs),
        };
    }

    private void Explore(TimeSpan? time, CancellationToken cancellation)
    {
        var combinations = new Combinations(_tests, _options);
        Trial[] orders = [.. combinations.Prerequisites(), .. combinations.Orders()], pairs = [.. combinations.Pairs()];
        (_combined, _fields) = ([.. orders, .. pairs], combinations.Fields);
        Execute([new(SoloShare, _tests), new(OrderShare, orders), new(PairShare, pairs)], time * (1 - VictimShare), cancellation);

        // A test that has failed beside another may simply be flaky, and in a large suite it has had too few seeds alone to show that.
        var victims = _combined.SelectMany(static trial => trial.Failures).Select(static failure => failure.Result.Test).ToHashSet();
        Execute([new(1, _tests.Where(test => victims.Contains(test.Test.Name)))], time * VictimShare, cancellation);
    }

    private void Execute(TrialShare[] shares, TimeSpan? time, CancellationToken cancellation)
    {
        long start = clock.GetTimestamp();
        bool Step()
        {
            TrialShare share;
            Trial? trial;
            (long, TestRun) next;
            lock (_gate)
            {
                (share, trial) = shares.OrderBy(static kind => kind.Load).Select(static kind => (kind, Trial: kind.Next()))
                    .FirstOrDefault(static choice => choice.Trial is not null);
                if (trial is null || clock.GetElapsedTime(start) >= time)
                {
                    return false;
                }

                next = trial.Start();
            }

            TimeSpan elapsed = Execute(trial, next, cancellation);
            lock (_gate)
            {
                share.Elapsed += elapsed;
            }

            return true;
        }

        Workers.Repeat(_options.Jobs, Step, cancellation);
    }

    private TimeSpan Execute(Trial trial, (long Number, TestRun Run) next, CancellationToken cancellation)
    {
        long start = clock.GetTimestamp();
        TestRunResult result = assembly.Run(next.Run, cancellation);
        TimeSpan elapsed = clock.GetElapsedTime(start);

        // A process that Ctrl-C has ended is not a failure of its test.
        cancellation.ThrowIfCancellationRequested();
        lock (_gate)
        {
            trial.Complete(next.Number, next.Run, result, elapsed);
            if (result.IsFailure)
            {
                _failing.Add(result.Test);
            }

            progress?.Invoke(new SuiteProgress(_tests.Length, ++_runs, _failing.Count, IsExplaining: false));
        }

        return elapsed;
    }
}
