using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class ClusterPlannerTests
{
    private readonly ClusterPlan[] _plans = [.. Enumerable.Range(1, 1_000).Select(static seed =>
        new ClusterPlanner(new PlanChoices(new SeededChoices((ulong)seed)), Profiles.Swarm).Draw())];

    [Fact]
    public void Cheap_shapes_are_frequent_and_every_shape_is_possible()
    {
        Assert.Equal(Enumerable.Range(1, 7), _plans.Select(static plan => plan.Nodes).Distinct().Order());
        Assert.Equal(Enumerable.Range(1, 5), _plans.Select(static plan => plan.Clients.Count).Distinct().Order());
        Assert.InRange(_plans.Average(static plan => plan.Clients.Count), 2.5, 3.2);
        Assert.InRange(_plans.Count(static plan => plan.Clients.ThinkTimeMax == TimeSpan.Zero), 20, 100);
    }

    [Fact]
    public void Plans_draw_every_option_and_every_change()
    {
        Assert.Empty(Enum.GetValues<ChangeKind>()
            .Except(_plans.SelectMany(static plan => plan.Operator.Changes).Select(static line => line.Kind)));
        Assert.Empty(ClusterOptionRanges.Draw(static (_, _) => 1).Select(static option => option.Name)
            .Except(_plans.SelectMany(static plan => plan.Options).Select(static option => option.Name)));
    }

    [Fact]
    public void Each_source_of_faults_occurs_alone_and_with_each_other()
    {
        Func<ClusterPlan, bool>[] sources =
        [
            static plan => plan.Faults.Count > 0, static plan => plan.Triggers.Count > 0, static plan => plan.Maneuvers.Count > 0,
            static plan => plan.Operator.Changes.Count + plan.Damage.Count > 0, static plan => plan.Disk.StallPartsPerMillion > 0,
            static plan => plan.Network.Faults.ResetPartsPerMillion > 0,
        ];

        Assert.All(sources, source => Assert.Contains(_plans, plan => sources.All(other => other(plan) == (other == source))));
        Assert.All(sources, first => Assert.All(sources, second => Assert.Contains(_plans, plan => first(plan) && second(plan))));
    }

    [Fact]
    public void The_faults_end_with_their_steps_and_the_checks_still_follow()
    {
        var plan = new ClusterPlan
        {
            SafetyTime = TimeSpan.FromMinutes(10),
            FaultStepsMax = 5_000,
            Faults = [new(TimeSpan.FromMinutes(9), MachineFaultKind.Crash, FaultTarget.Leader, 0, TimeSpan.Zero, 0)],
            RecoveryLoad = RecoveryLoad.NoWrites,
        };

        RunResult result = new ClusterScenario().Run(new WorldOptions { Seed = 1 }, plan).Result;

        Assert.Null(result.Violation);
        Assert.InRange(result.Steps, 5_000, 25_000);
        Assert.DoesNotContain("script.Crash", result.Faults.Keys);
        Assert.True(result.Probes["cluster.caught-up-without-writes"].Hits > 0);
    }
}
