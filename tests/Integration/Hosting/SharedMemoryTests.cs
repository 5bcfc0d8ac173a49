using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Routes;
using SimGraph.Soak.TestSuites;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The races and deadlocks of tests/Programs/HandlerTests/Club.Tests/SharedMemory.cs. No seed is needed for any.</summary>
[Collection(typeof(WarmAssemblies.OfClub))]
[Nightly("suites")]
public sealed class SharedMemoryTests(WarmAssemblies assemblies)
{
    private static readonly SuiteOptions Quiet = new() { Seeds = 0, Confirmations = 0, Comparisons = 0 };

    [Fact]
    public async Task Copies_and_steered_runs_show_what_the_application_shares_and_not_what_its_test_does()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        TestAssembly assembly = await assemblies.BuildAsync(HandlerSearchTests.Project);

        SuiteReport routes = Run(Quiet with { InjectsFaults = true, OnlyTrials = true }, "Routes");
        Assert.Equal(
            [
                "error: GET /door deadlocks", "error: GET /groups uses a collection without synchronization",
                "error: GET /names uses a collection without synchronization",
                "error: GET /tickets uses a collection without synchronization", "warning: GET /visits has a data race",
            ],
            HeadingsOf(routes));
        Assert.All(routes.Findings, static found => Assert.Single(found.Routes));
        Assert.Contains(Route.Parse("GET /sound/guests"), routes.Search!.SimultaneousRoutes);
        TestFinding deadlock = routes.Findings.Single(static found => found.Result.IsDeadlock);
        Assert.Matches(@"(?s)Lobby\.Close.*Lobby\.Open", deadlock.Result.Message);
        Assert.Matches(@"Lobby\.Close \(\w+\.cs:\d+\).*Lobby\.Open", string.Join(' ', deadlock.Result.Frames));
        Assert.All(routes.Findings, static found => Assert.Equal("Lobby.cs", found.Result.Frames[0].File));
        Assert.Equal(deadlock.Result.Hash, assembly.Run(deadlock.Run, cancellation).Hash);

        Assert.Collection(
            HeadingsOf(Run(Quiet, "Context", "Locks", "Singleton")),
            static heading => Assert.Matches("^error: .*Context uses a collection", heading),
            static heading => Assert.Matches("^error: .*Locks deadlocks", heading));

        SuiteReport Run(SuiteOptions options, params string[] methods) =>
            new SuiteCampaign(assembly, options with { Selects = test => methods.Contains(test.Method) }, TimeProvider.System)
                .Run(cancellation);
    }

    private static IEnumerable<string> HeadingsOf(SuiteReport report) =>
        report.Findings.Select(static found => FindingText.Describe(found).Heading).Order(StringComparer.Ordinal);
}
