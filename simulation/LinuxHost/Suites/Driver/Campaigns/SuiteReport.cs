using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>The result of exploring test assemblies.</summary>
/// <param name="Tests">Every test that has run.</param>
/// <param name="Findings">The findings, by rank.</param>
/// <param name="Elapsed">The real time of the exploration.</param>
internal sealed record SuiteReport(IReadOnlyList<TestTotals> Tests, IReadOnlyList<TestFinding> Findings, TimeSpan Elapsed)
{
    /// <summary>The number of runs of several tests, which <see cref="Tests"/> does not count.</summary>
    public long CombinedRuns { get; init; }

    /// <summary>See <see cref="CampaignReport.CountersAndFaults"/>.</summary>
    public IReadOnlyDictionary<string, long> Counters { get; init; } = new Dictionary<string, long>();

    /// <summary>The projects and assemblies none of whose tests could run.</summary>
    public IReadOnlyList<SkippedProject> Skipped { get; init; } = [];

    /// <summary>Whether it is one of several shards, which may have no tests, only skipped ones, or none that call a service.</summary>
    public bool IsShard { get; init; }

    public bool IsFiltered { get; init; }

    public IReadOnlyList<UnfinishedTest> Unfinished { get; init; } = [];

    /// <summary>Null unless faults were injected.</summary>
    public RouteTotals? Search { get; init; }

    /// <summary>Whether all its faults were those of the <see cref="Search"/>, which the <see cref="Counters"/> do not have.</summary>
    public bool HasOnlyTrials => Search is { Trials: > 0 } && Tests.All(static test => test.Faults.Aimed == 0);

    /// <summary>Whether a test has used a database or another server.</summary>
    public bool CallsDatabase { get; init; }

    public bool IsInterrupted { get; init; }

    /// <summary>A usage error that shows only after the tests have run: an unmatched route, or an unwritable file.</summary>
    public string? Mistake { get; init; }

    /// <summary>Whether a <see cref="Remainder"/> or one of the <see cref="RunGaps"/> makes it inconclusive.</summary>
    public bool MustBeComplete { get; init; }

    /// <summary>The bound on preemptions that each test had to finish; null for none.</summary>
    public int? Preemptions { get; init; }

    /// <summary>Lines about <c>.http</c> files: what was generated, what was not reached, and what was not sent.</summary>
    public IReadOnlyList<string> RequestNotes { get; init; } = [];

    public bool HasGenerated { get; init; }

    /// <summary>For each application whose generated requests have reached too few routes for a verdict: the reason.</summary>
    public IReadOnlyList<string> PoorReach { get; init; } = [];

    /// <summary>The routes that the <see cref="RequestNotes"/> call not reached.</summary>
    public IReadOnlyList<Route> Refusing { get; init; } = [];

    /// <summary>Sentences about the lines of the baseline that have matched nothing.</summary>
    public IReadOnlyList<string> BaselineNotes { get; init; } = [];

    /// <summary>What a limit has prevented, as the end of a sentence with "before"; null if it has prevented nothing.</summary>
    public string? Remainder
    {
        get
        {
            (int Count, string Noun)[] parts =
            [
                (RoutesWith(GapKind.Unfinished), "route"),
                (Unfinished.Count + Tests.Count(static test => test.Faults.Tried < test.Faults.Aimed), "test"),
                (Skipped.Count(static project => project.IsLate), "project"),
            ];
            string[] left = [.. parts.Where(static part => part.Count > 0).Select(static part => Counted(part.Count, part.Noun))];
            return left is [] ? null : $"it had finished {string.Join(" and ", left)}";
        }
    }

    /// <summary>Why the absence of errors proves too little; null if it does not, or if there are errors.</summary>
    public string? Shortcoming => IsInterrupted || Findings.Any(static one => one.FailsCommand) ? null
        : Premises.ShortcomingOf(CountersWithPremises());

    /// <summary>Adds the report of another assembly.</summary>
    public SuiteReport Plus(SuiteReport next) => new(
        [.. Tests, .. next.Tests], [.. Findings.Concat(next.Findings).OrderBy(static finding => finding.Order)], Elapsed + next.Elapsed)
    {
        CombinedRuns = CombinedRuns + next.CombinedRuns,
        Counters = Premises.Sum(Counters.Concat(next.Counters)),
        Search = Search?.Plus(next.Search) ?? next.Search,
        CallsDatabase = CallsDatabase || next.CallsDatabase,
        Skipped = [.. Skipped, .. next.Skipped],
        RequestNotes = [.. RequestNotes, .. next.RequestNotes],
        HasGenerated = HasGenerated || next.HasGenerated,
        PoorReach = [.. PoorReach, .. next.PoorReach],
        Refusing = [.. Refusing, .. next.Refusing],
        Unfinished = [.. Unfinished, .. next.Unfinished],
    };

    public IEnumerable<KeyValuePair<string, long>> CountersWithPremises()
    {
        int executed = Tests.Count(static test => test.Quiet != TestVerdict.Skipped);
        int neverPassed = Tests.Count(static test => test.Quiet is TestVerdict.NotSimulated or TestVerdict.Excused)
            + Findings.Count(static finding => finding.Rank == FindingRank.AlwaysFails);
        string skipped = string.Join(", ", Skipped.Select(static project => project.Name));
        return
        [
            .. Counters.Where(counter => !IsShard || !Premises.Includes(counter.Key)),
            Premises.Of(
                executed > neverPassed || (IsShard && executed == 0 && Unfinished is []),
                Unfinished is not [] || Skipped.Any(static project => project.IsLate)
                    ? "no test passed in time. Allow more with --time or --cpu-time"
                    : "no test passed: each is skipped, always fails or cannot be simulated. Remove the cause, or select other tests"),
            Premises.Of(Skipped is [], $"the tests of {skipped} did not run. Remove the cause, or pass only the other projects"),
            .. Search is null || IsShard ? [] : new[] { PremiseOf(Search) },
            .. Omissions().Concat(PoorReach).Select(static reason => Premises.Of(isMet: false, reason)),
            .. MustBeComplete && RunGaps.AreForbidden(Counters) ? new[] { RunGaps.Forbidden } : [],
        ];
    }

    /// <summary>The number of tests that have not finished this bound on preemptions.</summary>
    public int TestsBelow(int bound) =>
        Unfinished.Count + Tests.Count(test => test.Quiet != TestVerdict.Skipped && test.Schedules?.Covers(bound) != true);

    private static string Counted(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";

    private int RoutesWith(GapKind kind) => Search?.Coverage.Count(route => route.Gaps.Any(gap => gap.Kind == kind)) ?? 0;

    // What was left out here, and no other shard or campaign will try.
    private IEnumerable<string> Omissions()
    {
        if (RoutesWith(GapKind.Unreadable) is > 0 and int routes)
        {
            yield return $"the rows of {Counted(routes, "route")} were not compared, because a database could not be read";
        }

        if (Preemptions is { } bound && TestsBelow(bound) is > 0 and int tests)
        {
            yield return $"{Counted(tests, "test")} did not finish the bound {bound}. Select fewer or smaller tests, "
                + "lower --preemptions, or allow more with --time or --cpu-time";
        }

        if (Unfinished.Count(static test => test.IsSlow) + Tests.Count(static test => test.IsSetAside) is > 0 and int slow)
        {
            yield return $"{Counted(slow, "test")} had a run that was set aside as slow, and may hang. "
                + "Allow more with --time or --cpu-time";
        }

        if (MustBeComplete && Remainder is not null)
        {
            yield return "a limit has left work undone, which --fail-on incomplete forbids. Allow more with --time or --cpu-time";
        }
    }

    private KeyValuePair<string, long> PremiseOf(RouteTotals search) => Premises.Of(
        search.Trials > 0 || Tests.Any(static test => test.Faults.Tried > 0),
        Remainder is not null ? "no fault was injected in time. Allow more with --time or --cpu-time"
            : search.Unselected is not [] ? "no fault was injected into the selected routes. Select others with --route"
        : HasGenerated ? "no fault was injected, because no request has succeeded with a call to a supported server"
            : "no fault was injected, because no passing test makes its application call a supported database, cache, broker or "
                + "HTTP service (docs/guide/integration-tests.md). Select integration tests, or start their servers with --compose. "
            + "For a web project, --generate needs no tests");
}
