using SimGraph.Properties.Discovery;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Guidance;
using SimGraph.Soak.Variants;
using SimGraph.Tests.Guidance;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class VariantTests
{
    [Fact]
    public void A_guided_turn_finds_a_failure_that_drawn_plans_miss_and_its_recording_needs_no_corpus()
    {
        var stairs = new StairScenario();
        var corpus = new GuidedCorpus(Variant.CorpusMax);
        Assert.Empty(Explore(stairs, Variant.Parse(Variant.Guide), 1_000, corpus).Violations);

        var variant = Variant.Parse(new Variant(Variant.Guide, corpus.TakeSeeds()).ToString());
        ViolationGroup found = Assert.Single(Explore(stairs, variant, 20_000).Violations);

        RunArtifact recording = found.Case.Record(stairs, new ScenarioRequest { Seed = found.FirstSeed }, out _);
        Assert.Equal(StairScenario.Top, Replay.Run(stairs, recording, new ScenarioRequest { Seed = 0 }).Outcome.Result.Violation?.Name);
    }

    [Fact]
    public void Strategies_give_other_schedules_that_depend_only_on_the_seed()
    {
        var races = new ExplorationScenario("races", ExplorationScenario.RaceAsync);
        ulong HashOf(string method) => Explore(races, Variant.Parse(method), 9).Hash;
        Assert.Equal(HashOf(Variant.Explore), HashOf(Variant.Explore));
        Assert.NotEqual(HashOf(Variant.Run), HashOf(Variant.Explore));
    }

    [Fact]
    public void A_varied_plan_keeps_a_list_that_has_one_item_for_each_node()
    {
        var guided = new Variant(Variant.Guide, [1, 2, 3, 4]);
        IEnumerable<DiscoveryPlan> plans =
            Enumerable.Range(1, 200).Select(seed => (DiscoveryPlan)guided.CaseOf((ulong)seed).PlanIn(new DiscoveryScenario(), "swarm")!);
        Assert.All(plans, static plan => Assert.Equal(plan.Nodes, plan.Seeds.Count));
    }

    private static CampaignReport Explore(IScenario scenario, Variant variant, long seeds, GuidedCorpus? corpus = null)
    {
        var source = new SeedSource(1, planner: null) { CaseOf = variant.CaseOf, Observer = run => corpus?.Offer(run) };
        return new Explorer(scenario, new ExplorerOptions { Seeds = seeds, Jobs = 1 }, source).Run(TestContext.Current.CancellationToken);
    }
}
