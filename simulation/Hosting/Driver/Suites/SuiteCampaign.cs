using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Driver.Suites.Trials;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Driver.Suites;

/// <summary>Explores the tests of one assembly: runs their trials as a campaign, and turns the failures into findings.</summary>
/// <param name="assembly">Executes the runs.</param>
/// <param name="options">What to explore.</param>
/// <param name="clock">Measures the cost of runs.</param>
/// <param name="progress">Is called after each run, by one thread at a time.</param>
internal sealed class SuiteCampaign(
    ITestAssembly assembly, SuiteOptions options, TimeProvider clock, Action<SuiteProgress>? progress = null)
{
    private readonly SuiteOptions _options = options.Validated();
    private BuildIdentity? _build;

    /// <summary>Lists the tests of an assembly, in the order of its framework.</summary>
    /// <exception cref="FormatException">The tests cannot be listed.</exception>
    public static IReadOnlyList<TestMethod> List(ITestAssembly assembly, CancellationToken cancellation)
    {
        TestRunResult listing = assembly.Run(new TestRun([], TestRun.QuietSeed), cancellation);
        cancellation.ThrowIfCancellationRequested();
        return listing.Found.Count == 0 && listing.Verdict is not (TestVerdict.Passed or TestVerdict.Skipped)
            ? throw new FormatException($"the tests of {assembly.Path} cannot be listed:\n  {listing.Message}") : listing.Found;
    }

    /// <summary>After a cancellation of the runs, the report has what was found until then.</summary>
    /// <exception cref="FormatException">The tests cannot be listed.</exception>
    public SuiteReport Run(CancellationToken cancellation)
    {
        if (_options.InjectsFaults)
        {
            SystemSwarm.Checked(assembly.Plan);
        }

        long start = clock.GetTimestamp();
        string name = Path.GetFileNameWithoutExtension(assembly.Path);
        SoloTrial[] tests = [.. List(assembly, cancellation).Where(_options.Selects).Select(test => new SoloTrial(test, _options))];
        var source =
            new TrialSource(assembly, tests, _options, clock) { Progressed = progress, Failed = Keep, Cancellation = cancellation };

        // The source divides the time among its stages, and a hosted run limits its own CPU time.
        var campaign = new ExplorerOptions
        {
            Seeds = long.MaxValue,
            Jobs = _options.Jobs,
            KeepGoing = true,
            RunTimeMax = TimeSpan.MaxValue,
            RunTwicePercent = _options.RunTwicePercent,
        };
        CampaignReport explored = new Explorer(assembly.Scenario, campaign, source).Run(cancellation);
        Array.ForEach(source.Reversals, static reversal => reversal.Origin.Include(reversal));
        TestFinding[] findings = Review(SuiteFindings.Of(name, tests, source.Further, source.Fields), source, cancellation);
        var faults = source.Further.OfType<FaultTrial>().ToDictionary(static trial => trial.Test, static trial => trial.Totals);
        TestTotals[] totals =
        [
            .. tests.Where(static test => test.Quiet is not null).Select(one =>
                new TestTotals(name, one.Test, one.Quiet!.Verdict, one.Runs, one.Elapsed) { Faults = faults.GetValueOrDefault(one.Test) }),
        ];
        return new SuiteReport(totals, [.. findings.OrderBy(static finding => finding.Rank)], clock.GetElapsedTime(start))
        {
            CombinedRuns = source.Further.Where(static trial => trial is not FaultTrial).Sum(static trial => (long)trial.Runs),
            Counters = explored.CountersAndFaults(),
        };
    }

    private void Keep(TestRun run, TestRunResult result)
    {
        var finding = new TestFinding(FindingRank.Error, Path.GetFileNameWithoutExtension(assembly.Path), run, result);
        _options.Found?.Invoke(finding with { Artifact = TestRecording.ArtifactOf(finding, assembly, _build ??= assembly.Scenario.Build) });
    }

    private TestFinding[] Review(TestFinding[] findings, TrialSource source, CancellationToken cancellation)
    {
        var review = new FindingReview(assembly, _options, clock);
        TestFinding? unrepeatable = null;
        try
        {
            progress?.Invoke(source.Progress with { IsExplaining = true });
            review.Refine(findings, cancellation);
            unrepeatable = source.Unrepeated is { } run ? review.CompareNewProcesses(run, cancellation) : null;
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The findings keep what is known about them.
        }

        review.Record(findings);
        return unrepeatable is null ? findings : [.. findings, unrepeatable];
    }
}
