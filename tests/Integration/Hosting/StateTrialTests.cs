using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Requests;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Tries the states, actors and orders that the tests of tests/Programs/HandlerTests/Market lack.</summary>
[Nightly("suites")]
public sealed class StateTrialTests(PatchingFixture fixture)
{
    private static readonly string[] Findings =
    [
        "GET /faulty/greeting/{language} incomplete-cache-key tolerated-answer",
        "GET /faulty/profile crossed-answers",
        "GET /faulty/token expired-token renewed-on-refusal",
        "IHost.StartAsync duplicate-row one-instance",
        "POST /faulty/bid write-skew",
        "POST /faulty/job missed-job",
        "POST /faulty/job skipped-rows",
        "POST /faulty/job time-dependence fixed-offset",
        "POST /faulty/lease lost-update short-calls",
        "POST /faulty/placed/{key} early-request ordered-clients",
        "POST /faulty/purge skipped-rows",
        "POST /faulty/quote single-instance one-instance",
        "POST /faulty/quote stale-read",
        "POST /faulty/seat exceeded-limit",
        "POST /faulty/tender single-instance one-instance",
        "POST /faulty/upload single-instance one-instance",
        "POST /faulty/withdrawal exceeded-limit",
        "PUT /faulty/refund unsafe-repetition single-attempt",
    ];

    [Fact]
    public async Task Each_faulty_route_breaks_its_rule_and_a_sound_one_says_what_was_tried()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string tests = await fixture.Projects.BuildAsync("HandlerTests/Market.Tests");
        using var assembly = new TestAssembly(tests, fixture.Runtime, cancellation);
        var options = new SuiteOptions { Seeds = 0, Confirmations = 0, InjectsFaults = true, OnlyTrials = true };

        SuiteReport report = new SuiteCampaign(assembly, options, TimeProvider.System).Run(cancellation);

        // Two of the faulty routes also lack a transaction, which is the subject of other tests.
        IEnumerable<string> found =
            from finding in report.Findings
            let verdict = finding.Request!.Verdict
            where verdict.Rule is not PartialWrite
            select $"{finding.Routes[0]} {verdict.Rule.Name} {string.Join(' ', verdict.Doubts)}".TrimEnd();
        Assert.Equal(Findings, found.Order(StringComparer.Ordinal));
        Assert.Equal(
            [
                "States: as the test left it · 25 hours after an earlier request · "
                    + "after 4 repetitions of the test's request with fresh keys; one more succeeds, and the next gets 409",
                "Actors: the request · its copy · a copy that has another key",
                "Orders: all orders of two actors with up to two switches",
            ],
            report.Search!.Coverage.Single(static route => route.Route.Pattern == "/sound/seat").DescribeScope());
        Assert.All(
            report.Findings.Where(static finding => finding.Request!.Trial.State is not null),
            finding => Assert.Equal(finding.Result.Hash, assembly.Run(finding.Run, cancellation).Hash));
    }
}
