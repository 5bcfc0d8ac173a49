using SimGraph.Properties.Discovery;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Guidance;
using SimGraph.Soak.Nightly.Variants;
using SimGraph.Soak.Nightly.Workers;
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
        Assert.Empty(Explore(Variant.Parse(Variant.Guide).Apply(stairs, corpus), 1_000).Violations);

        var variant = Variant.Parse(new Variant(Variant.Guide, corpus.TakeSeeds()).ToString());
        ViolationGroup found = Assert.Single(Explore(variant.Apply(stairs), 20_000).Violations);

        using var folder = new TemporaryFolder();
        var turn = new Turn(stairs.Name, Profiles.Swarm, 1) { Variant = variant };
        RunArtifact recording = RunArtifact.Load(VariantRecording.Save(found, stairs, turn, folder.Path).ArtifactPath!);
        Assert.Equal(StairScenario.Top, Replay.Run(stairs, recording, new ScenarioRequest { Seed = 0 }).Outcome.Result.Violation?.Name);
    }

    [Fact]
    public void Strategies_give_other_schedules_that_depend_only_on_the_seed()
    {
        var races = new ExplorationScenario("races", ExplorationScenario.RaceAsync);
        ulong HashOf(string method) => Explore(Variant.Parse(method).Apply(races), 9).Hash;
        Assert.Equal(HashOf(Variant.Explore), HashOf(Variant.Explore));
        Assert.NotEqual(HashOf(Variant.Run), HashOf(Variant.Explore));
    }

    [Fact]
    public void A_varied_plan_keeps_a_list_that_has_one_item_for_each_node()
    {
        var guided = new GuidedRuns(new DiscoveryScenario(), [1, 2, 3, 4], corpus: null);
        IEnumerable<DiscoveryPlan> plans = Enumerable.Range(1, 200).Select(seed => (DiscoveryPlan)guided.PlanOf((ulong)seed, "swarm"));
        Assert.All(plans, static plan => Assert.Equal(plan.Nodes, plan.Seeds.Count));
    }

    private static CampaignReport Explore(IScenario scenario, long seeds) =>
        new Explorer(scenario, new ExplorerOptions { Seeds = seeds, Jobs = 1 }).Run(TestContext.Current.CancellationToken);
}
