using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Coverage;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Restarts, crashes and replicates the hosts of tests/Programs/HandlerTests/Depot.</summary>
[Nightly("suites")]
public sealed class DeploymentTrialTests(PatchingFixture fixture)
{
    private static readonly string[] Findings =
    [
        "GET /count single-instance Warning",
        "GET /count stale-read Error", "POST /clean worker-ends Error", "POST /gate single-instance Warning", "POST /job stuck-work Error",
        "POST /leak resource-leak Error", "POST /move partial-write Warning", "POST /queue lost-work Error",
        "POST /unique duplicate-row Error",
    ];

    [Fact]
    public async Task Each_bug_breaks_its_rule_and_a_host_that_cannot_be_separated_is_not_blamed()
    {
        InstalledPrograms.RequireServer("postgres");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        using var assembly = new TestAssembly(await fixture.Projects.BuildAsync("HandlerTests/Depot.Tests"), fixture.Runtime, cancellation);
        var options = new SuiteOptions { Seeds = 0, Confirmations = 0, InjectsFaults = true, OnlyTrials = true };

        SuiteReport report = new SuiteCampaign(assembly, options, TimeProvider.System).Run(cancellation);

        TestFinding[] swept = [.. report.Findings.Where(static found => found.Request is not null)];
        Assert.Equal(
            Findings,
            swept.Select(static found => $"{string.Join(' ', found.Routes)} {found.Request!.Verdict.Rule.Name} {found.Rank}")
                .Order(StringComparer.Ordinal));
        var gaps = report.Search!.Coverage.ToDictionary(static route => $"{route.Route}", static route => route.Gaps);
        Assert.Empty(gaps["POST /lease"]);

        // More than four other routes write the table of these two.
        Assert.Equal([RequestGaps.StartChangesData, CheckLimits.Partners.Gap], gaps["POST /reset"]);
        Assert.Equal([RequestGaps.StaticState("Depot.Stock.StaticGate"), CheckLimits.Partners.Gap], gaps["POST /static"]);
        TestFinding crash = swept.Single(static found => found.Routes is [{ Pattern: "/job" }]);
        Assert.Equal(crash.Result.Hash, assembly.Run(crash.Run, cancellation).Hash);
    }
}
