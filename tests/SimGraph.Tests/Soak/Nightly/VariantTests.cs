using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class VariantTests
{
    [Fact]
    public void Strategies_give_other_schedules_that_depend_only_on_the_seed()
    {
        var races = new ExplorationScenario("races", ExplorationScenario.RaceAsync);
        ulong HashOf(string method) => Explore(races, Variant.Parse(method), 9).Hash;
        Assert.Equal(HashOf(Variant.Explore), HashOf(Variant.Explore));
        Assert.NotEqual(HashOf(Variant.Run), HashOf(Variant.Explore));
    }

    private static CampaignReport Explore(IScenario scenario, Variant variant, long seeds)
    {
        var source = new SeedSource(1, planner: null) { CaseOf = variant.CaseOf };
        return new Explorer(scenario, new ExplorerOptions { Seeds = seeds, Jobs = 1 }, source).Run(TestContext.Current.CancellationToken);
    }
}
