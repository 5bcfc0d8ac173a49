using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class ShapeMixTests
{
    [Fact]
    public void The_default_mix_prefers_cheap_shapes_and_keeps_every_shape_possible()
    {
        var scenario = new ClusterScenario();
        ClusterPlan[] plans =
        [
            .. Enumerable.Range(1, 10_000).Select(static seed => (ulong)seed).Where(HasNoPreset).Take(400)
                .Select(seed => (ClusterPlan)scenario.Plan(new ScenarioRequest { Seed = seed })),
        ];

        Assert.Equal(Enumerable.Range(1, 7), plans.Select(static plan => plan.Nodes).Distinct().Order());
        Assert.Equal(Enumerable.Range(1, 5), plans.Select(static plan => plan.Clients).Distinct().Order());
        Assert.InRange(plans.Average(static plan => plan.Clients), 2, 2.8);
        Assert.InRange(plans.Count(static plan => plan.ThinkTimeMax == TimeSpan.Zero), 20, 70);
    }

    // A preset has a shape of its own.
    private static bool HasNoPreset(ulong seed)
    {
        var choices = new PlanChoices(new SeededChoices(seed));
        return ClusterPresets.All.All(preset => choices.Draw(preset.Name, preset.OneIn) != 1);
    }
}
