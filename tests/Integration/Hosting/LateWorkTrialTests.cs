using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Requests;
using SimGraph.Simulation.Reports;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Disturbs the work that outlives the requests of tests/Programs/HandlerTests/Station.</summary>
[Nightly("suites")]
public sealed class LateWorkTrialTests(PatchingFixture fixture)
{
    private static readonly string[] Findings =
    [
        "POST /book late-use Error Books.cs:34", "POST /label late-use Error Books.cs:25",
        "POST /progress late-use Warning Progress.cs:21", "POST /reminder late-use Error Books.cs:19",
        "POST /sweep worker-ends Error ", "POST /turnstile lost-write Error ", "POST /turnstile worker-ends Error ",
    ];

    [Fact]
    public async Task Disposed_objects_and_ended_workers_are_found_and_a_worker_that_pauses_is_not_blamed()
    {
        InstalledPrograms.RequireServer("postgres");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string tests = await fixture.Projects.BuildAsync("HandlerTests/Station.Tests");
        using var assembly = new TestAssembly(tests, fixture.Runtime, cancellation);
        var options = new SuiteOptions { Seeds = 0, Confirmations = 0, InjectsFaults = true, OnlyTrials = true };

        SuiteReport report = new SuiteCampaign(assembly, options, TimeProvider.System).Run(cancellation);

        // Both turnstiles keep their queues in memory.
        TestFinding[] found = [.. report.Findings.Where(static one => one.Request is { Trial.Kind.ReplacesHost: false })];
        Assert.Equal(Findings, found.Select(Describe).Order(StringComparer.Ordinal));
        Assert.All(found.Where(static one => one.Rank == FindingRank.Warning), static one => Assert.True(one.IsMinor));
        var gaps = report.Search!.Coverage.ToDictionary(static route => $"{route.Route}", static route => route.Gaps);
        Assert.Empty(gaps["POST /turnstile"]);
        Assert.Empty(gaps["POST /patient"]);
        Assert.Equal([RequestGaps.NoCalls], gaps["POST /label"]);
        Assert.All(
            found.DistinctBy(static one => one.Request!.Verdict.Rule).Where(static one => one.Request!.Verdict.Rule is not LostWrite),
            one => Assert.Equal(one.Result.Hash, assembly.Run(one.Run, cancellation).Hash));
    }

    private static string Describe(TestFinding found)
    {
        string? place = found.Request!.BlamedFrames is [var innermost, ..] ? innermost.Place : null;
        return $"{string.Join(' ', found.Routes)} {found.Request.Verdict.Rule.Name} {found.Rank} {place}";
    }
}
