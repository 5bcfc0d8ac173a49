using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Routes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Sweeps the mediator, the services and the gRPC call of tests/Programs/HandlerTests.</summary>
[Collection(typeof(WarmAssemblies.OfClub))]
[Nightly("suites")]
public sealed class HandlerSearchTests(WarmAssemblies assemblies)
{
    public const string Project = "HandlerTests/Club.Tests";

    private static readonly string[] Errors =
    [
        "POST /Desk/Redeem double-use", "Send(Join) duplicate-row", "Wallets.TransferAsync lost-update",
        "Wallets.TransferAsync partial-write",
    ];

    [Fact]
    public async Task Both_databases_in_memory_show_the_same_bugs()
    {
        TestAssembly assembly = await assemblies.BuildAsync(Project);

        SuiteReport shared = Sweep("Shared_connection");
        Assert.Equal([Route.OfMessage("Send", "Found")], shared.Findings.Single(static found => found.IsMinor).Routes);
        Assert.Equal(
            Route.OfMethod("Wallets", "TransferAtomicallyAsync"),
            shared.Search!.Coverage.Single(static route => route.Gaps.Contains(CallGaps.SharedConnection)).Route);
        Assert.All(
            Sweep("InMemory_provider").Search!.Coverage.Where(static route => route.IsReached),
            static route => Assert.Contains(CallGaps.InMemory, route.Gaps));

        SuiteReport Sweep(string test)
        {
            SuiteReport report = Run(assembly, one => one.Method == test);
            Assert.Equal(
                Errors,
                report.Findings.Where(static found => !found.IsMinor)
                    .Select(static found => $"{string.Join(' ', found.Routes)} {found.Request?.Verdict.Rule.Name}")
                    .Order(StringComparer.Ordinal));
            IReadOnlyList<RouteCoverage> routes = report.Search!.Coverage;
            Assert.Equal(
                Route.OfMessage("Send", "Join"),
                routes.Single(static route => route.Gaps.Contains(CallGaps.Fake("IMail.SendAsync"))).Route);
            Assert.Equal(Route.Parse("Wallets.AddAsync"), routes.Single(static route => route.Gaps.Contains(RequestGaps.Direct)).Route);
            Assert.Equal(Route.Parse("* /upload"), routes.Single(static route => !route.IsReached).Route);
            Assert.DoesNotContain(routes, static route => route.Route == Route.Parse("Wallets.Open"));
            return report;
        }
    }

    [Fact]
    public async Task What_a_test_replaces_or_skips_is_named_and_no_error()
    {
        TestAssembly assembly = await assemblies.BuildAsync(Project);

        SuiteReport report = Run(assembly, static test => test.Class == "Club.Tests.Replacements");

        Assert.Collection(
            report.Findings.Select(static found => $"{found.Request}").Order(StringComparer.Ordinal),
            static text => Assert.Contains("sound if the real ILocks is a lock", text, StringComparison.Ordinal),
            static text => Assert.Contains("sound if the transaction of Atomically", text, StringComparison.Ordinal));
        Assert.Equal(
            Route.OfMethod("Wallets", "TransferAtomicallyAsync"),
            report.Search!.Coverage.Single(static one => one.Gaps.Contains(RequestGaps.Direct)).Route);
    }

    [Fact]
    public async Task A_condition_that_can_be_tried_is_tried_and_each_cause_is_one_finding()
    {
        TestAssembly assembly = await assemblies.BuildAsync(Project);

        SuiteReport report = Run(assembly, static test => test.Class == "Club.Tests.Conditions");

        RequestFinding[] found = [.. report.Findings.Select(static finding => finding.Request!)];
        Assert.Equal(
            [
                "Office.ReceiveAsync lost-write", "POST /reset double-use", "POST /start lost-write minor stored-failure",
                "PUT /done duplicate-call", "PUT /done partial-write",
            ],
            found.Select(Describe).Order(StringComparer.Ordinal));
        Assert.EndsWith(
            "Missing: new analyses (sample = 1).\nA retry gets success, and changes nothing.",
            found.Single(static one => one.Plan.IsHandler).Verdict.Explanation, StringComparison.Ordinal);

        static string Describe(RequestFinding one) =>
            $"{one.Plan.Route} {one.Verdict.Rule.Name} {(one.Verdict.IsMinor ? "minor " : null)}{string.Join(' ', one.Doubts)}".TrimEnd();
    }

    private static SuiteReport Run(TestAssembly assembly, Func<TestMethod, bool> selects)
    {
        var options = new SuiteOptions { Selects = selects, Seeds = 0, Confirmations = 0, InjectsFaults = true, OnlyTrials = true };
        return new SuiteCampaign(assembly, options, TimeProvider.System).Run(TestContext.Current.CancellationToken);
    }
}
