using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Suites.Driver.Campaigns.Series;
using SimGraph.Hosting.Suites.Driver.Regressions;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

// A campaign is all that `simgraph test` does with one assembly:
//
//   1. It lists the tests.
//   2. SeriesSource supplies runs to the Explorer, which executes them on its workers as it does for any scenario.
//   3. SuiteFindings and RequestSearches turn the failed runs into one finding for each cause.
//   4. FindingReview shrinks, repeats and records the findings.
//
// It prints nothing and starts no process itself, so its tests replace ITestAssembly with a script.
//
// One run is one test with one seed, so a failure repeats alone. Running the whole suite for each seed would spend most of the time on
// tests that cannot vary. The first run of each test has no disturbance; it shows whether the test can be simulated, and whether other
// seeds could change it. Isolation hides shared state, so later runs combine tests that touch the same static fields. Fixtures are created
// again for each run, so in the first runs the tests whose fixture has servers share a run.
/// <summary>Explores the tests of one assembly: runs their series as a campaign, and turns the failures into findings.</summary>
/// <param name="assembly">Executes the runs.</param>
/// <param name="options">What to explore.</param>
/// <param name="clock">Measures the cost of runs.</param>
/// <param name="progress">Is called after each run, by one thread at a time.</param>
internal sealed class SuiteCampaign(
    ITestAssembly assembly, SuiteOptions options, TimeProvider clock, Action<SuiteProgress>? progress = null)
{
    private readonly SuiteOptions _options = options.Validated();
    private readonly HashSet<(FindingRank Rank, string? Cause)> _announced = [];
    private readonly List<KeyValuePair<string, long>> _counters = [];
    private BuildIdentity? _build;
    private (IReadOnlyList<TestMethod> Listed, SoloSeries[] Tests, Dictionary<string, TestMemory> Known, SeriesSource Source)? _begun;
    private TimeSpan _elapsed;

    private string Name => Path.GetFileNameWithoutExtension(assembly.Path);

    /// <summary>Lists the tests of an assembly, in the order of its framework.</summary>
    /// <exception cref="UsageException">The tests cannot be listed.</exception>
    public static IReadOnlyList<TestMethod> List(ITestAssembly assembly, CancellationToken cancellation)
    {
        TestRunResult listing = assembly.Run(new TestRun([], TestRun.QuietSeed), cancellation);
        cancellation.ThrowIfCancellationRequested();
        if (listing.Found.Count > 0 || listing.Verdict is TestVerdict.Passed or TestVerdict.Skipped)
        {
            return listing.Found;
        }

        IEnumerable<string> gaps = listing.World is { } world ? RunGaps.In(world.Counters).Select(RunGaps.LineOf) : [];
        throw new UsageException(string.Join("\n  ", [$"the tests of {assembly.Path} cannot be listed:", .. gaps, listing.Message]));
    }

    /// <summary>After a cancellation of the runs, the report has what was found until then.</summary>
    /// <exception cref="UsageException">The tests cannot be listed.</exception>
    public SuiteReport Run(CancellationToken cancellation)
    {
        Begin(onlyFirstPass: false, cancellation);
        return Finish(limits: null, cancellation);
    }

    /// <summary>Lists the tests and executes runs. Returns how far the routes have come.</summary>
    /// <param name="onlyFirstPass">Whether later passes and further seeds wait for <see cref="Finish"/>.</param>
    /// <param name="cancellation">Ends the runs.</param>
    /// <exception cref="UsageException">The tests cannot be listed.</exception>
    public IReadOnlyList<RouteCoverage> Begin(bool onlyFirstPass, CancellationToken cancellation)
    {
        if (_options.InjectsFaults && assembly.Plan.System.Services.Count > 1)
        {
            SystemSwarm.Checked(assembly.Plan);
        }

        long start = clock.GetTimestamp();
        IReadOnlyList<TestMethod>? listed = null;
        Within(_options.Deadline?.Listing, token => listed = List(assembly, token), cancellation);
        cancellation.ThrowIfCancellationRequested();
        if (listed is null)
        {
            _elapsed = clock.GetElapsedTime(start);
            return [];
        }

        Dictionary<string, TestMemory> known = _options.Memory?.Read(assembly.Path) ?? [];

        // The source takes the generated tests from the search, which has observed them already.
        IEnumerable<TestMethod> running = listed.Where(test => _options.Generation is null || !HttpSuite.IsGenerated(test))
            .Where(test => _options.RouteShard is not null || _options.Selects(test));
        SoloSeries[] tests = [.. running.Select(test => new SoloSeries(test, _options, known.GetValueOrDefault(test.Name) ?? new()))];
        var source = new SeriesSource(assembly, tests, _options, clock, startUp: clock.GetElapsedTime(start))
        {
            Progressed = progress,
            Failed = Keep,
            Confirmed = _options.Confirmed is null ? null : Announce,
            Cancellation = cancellation,
        };
        source.Searches.OnlyFirstPass = onlyFirstPass;
        Explore(source, cancellation);
        (_begun, _elapsed) = ((listed, tests, known, source), clock.GetElapsedTime(start));
        return onlyFirstPass ? source.Searches.Totals().Coverage : [];
    }

    /// <summary>Follows <see cref="Begin"/>.</summary>
    /// <param name="limits">Has the time for the runs that have waited; null if none have.</param>
    /// <param name="cancellation">Ends the runs.</param>
    public SuiteReport Finish(SuiteOptions? limits, CancellationToken cancellation)
    {
        if (_begun is not var (listed, tests, known, source))
        {
            return new SuiteReport([], [], _elapsed) { Skipped = [SkippedProject.Late(Name)] };
        }

        long start = clock.GetTimestamp();
        if (limits is not null && !cancellation.IsCancellationRequested)
        {
            source.Resume(limits);
            Explore(source, cancellation);
        }

        source.Further.IncludeVariants();
        Remember(listed, tests, known);
        tests = source.Tests;
        TestFinding[] findings = Review(FindingsOf(tests, source), source, cancellation);
        source.Searches.Remember(findings.Where(finding => finding.FailsCommand && !_options.Accepts(finding)));
        IEnumerable<CoverageGap> gaps = source.Further.Others.Concat(source.OwnTests).SelectMany(static series => series.Gaps);
        _elapsed += clock.GetElapsedTime(start);
        return new SuiteReport(TotalsOf(source), [.. findings.OrderBy(static finding => finding.Order)], _elapsed)
        {
            CombinedRuns = source.Further.Others.Where(static one => one is not FaultSeries).Sum(static one => (long)one.Runs),
            Counters = RunGaps.Add(Premises.Sum(_counters), gaps),
            Search = _options.InjectsFaults ? source.Searches.Totals() : null,
            RequestNotes =
            [
                .. tests.Where(static one => !HttpSuite.IsGenerated(one.Test))
                    .SelectMany(static one => one.Quiet?.Http?.Problems ?? []).Distinct(),
                .. assembly.Plan.Http?.ScriptOmissions ?? [],
                .. DescribeSubstitution(tests),
            ],
            CallsDatabase = tests.Any(static test => test.Quiet is { CallsDatabase: true }),
            Unfinished = [.. tests.Where(static one => one.Quiet is null).Select(one => new UnfinishedTest(Name, one.Test, one.IsSlow))],
        };
    }

    // A suite of generated requests lists this together with its other replacements.
    private static string[] DescribeSubstitution(SoloSeries[] tests)
    {
        string[] parts = [.. tests.SelectMany(static one => one.Quiet?.Substitution?.Replaced ?? []).Distinct()];
        return parts is [] || tests.Any(static one => HttpSuite.IsGenerated(one.Test)) ? [] : [$"Replaced: {string.Join("; ", parts)}"];
    }

    // The source divides the time among its stages, and a hosted run limits its own CPU time.
    private void Explore(SeriesSource source, CancellationToken cancellation)
    {
        var campaign = new ExplorerOptions
        {
            Seeds = long.MaxValue,
            Jobs = _options.Jobs,
            KeepGoing = true,
            RunTimeMax = TimeSpan.MaxValue,
            RunTwicePercent = _options.RunTwicePercent,
        };
        CampaignReport explored = new Explorer(assembly.Scenario, campaign, source) { Watcher = source.Watch }.Run(cancellation);
        _counters.AddRange(explored.CountersAndFaults());
    }

    private TestFinding[] FindingsOf(SoloSeries[] tests, SeriesSource source)
    {
        TestFinding[] ofTests = SuiteFindings.Of(Name, source.OwnTests, source.Further.Others, source.Further.Fields);
        TestFinding[] ofAllShards = [.. ofTests, .. SuiteFindings.Of(Name, [.. tests.Except(source.OwnTests)], [], [])];
        return [.. source.Searches.Findings(Name).Where(searched => !ofAllShards.Any(own => own.ShowsStopOf(searched))), .. ofTests];
    }

    private TestTotals[] TotalsOf(SeriesSource source)
    {
        var faults = source.Further.Others.OfType<FaultSeries>().ToDictionary(static one => one.Test, static one => one.Totals);
        var bounded = source.Further.Bounded.ToDictionary(static series => series.Origin);
        TestTotals Of(SoloSeries one) => new(Name, one.Test, one.Quiet!.AsReported().Verdict, Math.Max(1, one.Runs), one.Elapsed)
        {
            Faults = faults.GetValueOrDefault(one.Test),
            Schedules = bounded.GetValueOrDefault(one)?.Coverage,
            IsSetAside = one.IsSlow || source.SetAside.Contains(one.Test),
            LacksSeeds = !source.OmitsSeeds && one is { Runs: <= 1, HasMore: true },
        };
        return [.. source.OwnTests.Where(static test => test.Quiet is not null).Select(Of)];
    }

    private void Remember(IReadOnlyList<TestMethod> listed, SoloSeries[] tests, Dictionary<string, TestMemory> known)
    {
        long campaign = SuiteMemory.CampaignsOf(known) + 1;
        Array.ForEach(tests, test => known[test.Test.Name] = test.MemoryAfter(campaign));
        IEnumerable<string> existing = listed.Select(static test => test.Name);
        _options.Memory?.Write(assembly.Path, known.IntersectBy(existing, static test => test.Key).ToDictionary());
    }

    private void Within(TimeSpan? time, Action<CancellationToken> work, CancellationToken cancellation)
    {
        using var late = new CancellationTokenSource(time ?? Timeout.InfiniteTimeSpan, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellation);
        try
        {
            work(either.Token);
        }
        catch (OperationCanceledException) when (either.IsCancellationRequested)
        {
            // The caller continues with what the work has stored so far.
        }
    }

    private void Keep(TestRun run, TestRunResult result) =>
        _options.Found?.Invoke(Recorded(new TestFinding(FindingRank.Error, Name, run, result)));

    private void Announce(RequestSearches searches)
    {
        foreach (TestFinding found in searches.Findings(Name).Select(_options.FailOn.Apply))
        {
            if (found.IsMinor || _options.Accepts(found))
            {
                continue;
            }

            // A further route can give a finding another signature or another site.
            (FindingRank, string?)[] keys =
                [(found.Rank, found.Result.Signature), (found.Rank, found.Request?.Verdict.Site ?? found.Result.Signature)];
            if (!_announced.Overlaps(keys))
            {
                // The other findings of its routes are still unknown.
                TestFinding placed = found.Among([], searches.Totals().Coverage, searches.SendersOf);
                _options.Confirmed!(Recorded(placed with { Context = placed.Context! with { Others = null } }));
            }

            _announced.UnionWith(keys);
        }
    }

    private TestFinding Recorded(TestFinding finding) =>
        finding with { Artifact = TestRecording.ArtifactOf(finding, assembly, _build ??= assembly.Scenario.Build) };

    private TestFinding[] Review(TestFinding[] findings, SeriesSource source, CancellationToken cancellation)
    {
        var review = new FindingReview(assembly, _options, clock);
        TestFinding? unrepeatable = null;
        void Refine(CancellationToken token)
        {
            review.Refine(findings, token);
            unrepeatable = source.Unrepeated is { } run ? review.CompareNewProcesses(run, token) : null;
        }

        progress?.Invoke(source.Progress with { IsExplaining = true });
        Within(_options.Deadline?.Review, Refine, cancellation);
        IReadOnlyList<RouteCoverage> coverage = source.Searches.Totals().Coverage;
        TestFinding[][] groups = ColumnGroups.Of(findings.Where(finding => finding.Request is not null && !_options.Accepts(finding)));
        TestFinding[] JoinedWith(TestFinding finding) => [.. Array.Find(groups, group => group.Contains(finding))?.Except([finding]) ?? []];
        findings = Array.ConvertAll(findings, finding => finding.Among(findings, coverage, source.Searches.SendersOf, JoinedWith(finding)));
        var printer = new TestPrinter(assembly.Path, assembly.Plan.Http);
        findings = Array.ConvertAll(findings, one => one with { Regression = printer.Print(one.Run, one.Result, one.OtherTrials) });
        review.Record(findings);
        KnownDifferences.AddTo(findings, assembly.Path);
        return Array.ConvertAll(unrepeatable is null ? findings : [.. findings, unrepeatable], _options.FailOn.Apply);
    }
}
