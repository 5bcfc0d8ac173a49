using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// Each kind of series has a share of the time, so that a few slow tests cannot use it all.
/// <summary>Plans the series that follow the first runs of the tests and the trials of routes.</summary>
internal sealed class FurtherSeries(ITestAssembly assembly, SoloSeries[] tests, SuiteOptions options)
{
    private const double SoloShare = 0.6;
    private const double OrderShare = 0.08;
    private const double PairShare = 0.32;
    private const double FaultShare = 3;
    private const double MarginShare = 0.5;
    private const double PreemptionShare = 3;

    private readonly ILookup<TestMethod, SoloSeries> _solos = tests.ToLookup(static test => test.Test);
    private readonly SeriesShare _seeds = new(SoloShare, []);
    private readonly SeriesShare _margins = new(MarginShare, []);
    private readonly List<(RunSeries Origin, RunSeries Variant)> _variants = [];

    /// <summary>The series of several tests, and those with faults.</summary>
    public RunSeries[] Others { get; private set; } = [];

    /// <summary>One for each test that has had its first run, if the campaign has a bound on preemptions.</summary>
    public PreemptionSeries[] Bounded { get; private set; } = [];

    public IReadOnlyList<SharedField> Fields { get; private set; } = [];

    public void AddSeeds(SoloSeries test) => _seeds.Add(test);

    /// <summary>Adds the series for which the first run of a test gives a reason.</summary>
    public void Admit(SoloSeries test)
    {
        if (test.Predecessors is null)
        {
            _seeds.Add(test);
        }

        if (test.Quiet is { Verdict: TestVerdict.Passed or TestVerdict.Leak, TimedPoints.Count: > 0 })
        {
            var margin = new MarginSeries(test, options);
            _margins.Add(margin);
            _variants.Add((test, margin));
        }

        if (test.Quiet is { HasPassed: true, Stop: not { IsError: true }, StopMoments.Count: > 0 })
        {
            var stops = new StopSeries(test);
            _margins.Add(stops);
            _variants.Add((test, stops));
        }
    }

    /// <summary>If two equal runs differ, the search with a preemption bound proves nothing for their tests.</summary>
    public void Retract(TestRun run) =>
        Array.ForEach(Array.FindAll(Bounded, one => run.Tests.Contains(one.Origin.Test)), static one => one.Retract());

    /// <summary>After the campaign: adds the runs that have varied those of a series, such as for its margin, to that series.</summary>
    public void IncludeVariants() => _variants.ForEach(static one => one.Origin.Include(one.Variant));

    public SeriesShare[] PlanExploration(SoloSeries[] own, RequestSearches requests, bool omitsSeeds)
    {
        // Each .http file expects an empty database, so none runs with another.
        var combinations = new Combinations(assembly.Plan.Http is null ? own : [], options);
        RunSeries[] orders = [.. combinations.Prerequisites(), .. combinations.Orders()], pairs = [.. combinations.Pairs()];
        RunSeries[] faults =
        [
            .. own.Where(test => options.InjectsFaults && test.Quiet?.Verdict is TestVerdict.Passed or TestVerdict.Leak)
                .Where(test => options.Routes is [] && requests.LeavesOut(test.Test, assembly.Plan.System))
                .Select(test => new FaultSeries(test.Test, assembly, options)),
        ];
        (Others, Fields) = ([.. orders, .. pairs, .. faults], combinations.Fields);

        if (options.Preemptions is { } bound)
        {
            Bounded = [.. own.Where(static test => test.Quiet is not null).Select(test => new PreemptionSeries(test, bound))];
            _variants.AddRange(Bounded.Select(static series => ((RunSeries)series.Origin, (RunSeries)series)));
        }

        // Only further runs show whether a test that has failed is flaky.
        IEnumerable<RunSeries> failing =
            orders.OfType<PrerequisiteSeries>().SelectMany(series => _solos[series.Test].Prepend<RunSeries>(series));
        SeriesShare[] searches = [new(FaultShare, faults), new(PreemptionShare, Bounded)];
        return omitsSeeds ? [.. searches, new(SoloShare, failing)]
            : [.. searches, _margins, _seeds, new(OrderShare, orders), new(PairShare, pairs)];
    }

    // A test that has failed beside another may simply be flaky, and in a large suite it has had too few seeds alone to show that.
    // A data race that has failed no test so far may do so in its other order.
    public SeriesShare[] PlanSuspects(SoloSeries[] seeded)
    {
        var victims = Others.SelectMany(static series => series.Failures).Select(static failure => failure.Result.Test).ToHashSet();
        ReversalSeries[] reversals =
        [
            .. seeded.Where(static test => !test.AlwaysFails).Concat<RunSeries>(Others.OfType<CombinedSeries>())
                .Where(static series => series.RacingPairs.Count > 0 && !series.Failures.Any(static failure => failure.IsError))
                .Select(static series => new ReversalSeries(series)),
        ];
        _variants.AddRange(reversals.Select(static reversal => (reversal.Origin, (RunSeries)reversal)));
        return [new(1, reversals), new(1, tests.Where(test => victims.Contains(test.Test.Name)))];
    }
}
