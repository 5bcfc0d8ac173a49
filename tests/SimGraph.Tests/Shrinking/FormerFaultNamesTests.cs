using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Discovery;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Shrinking;

/// <summary>These plans use the fault names that <c>shrink</c> wrote at commit 9039a12e.</summary>
public sealed class FormerFaultNamesTests
{
    [Fact]
    public void The_kind_of_a_fault_can_be_compared_with_a_former_name()
    {
        var planned = new PlannedFault(TimeSpan.Zero, FaultKind.Isolate, FaultTarget.Leader, 0, TimeSpan.Zero, 0);
        var restart = new DiscoveryFault(TimeSpan.Zero, DiscoveryFaultKind.Restart, 0, TimeSpan.Zero, 0);

        Assert.True(planned.Kind == FaultKind.Isolate && FaultKind.Isolate == planned.Kind);
        Assert.True(planned.Kind != FaultKind.Crash && FaultKind.Crash != planned.Kind);
        Assert.True(restart.Kind == DiscoveryFaultKind.Restart && DiscoveryFaultKind.Restart == restart.Kind);
        Assert.True(restart.Kind != DiscoveryFaultKind.Crash && DiscoveryFaultKind.Crash != restart.Kind);
    }

    [Fact]
    public void A_cluster_test_compiles_and_injects_its_faults()
    {
        var plan = new ClusterPlan
        {
            SafetyTime = TimeSpan.FromSeconds(2),
            Faults =
            [
                new PlannedFault(TimeSpan.FromSeconds(1), FaultKind.Isolate, FaultTarget.Leader, 0, TimeSpan.FromMilliseconds(300), -5),
            ],
            Triggers =
            [
                new TriggeredFault<FaultKind>(TimeSpan.Zero, "flush", 3, 0, FaultKind.GracefulRestart, 7, TimeSpan.FromMilliseconds(50)),
            ],
        };
        AssertInjects(new ClusterScenario(), plan, "script.CutOff", "stop");
    }

    [Fact]
    public void A_discovery_test_compiles_and_injects_its_faults()
    {
        var plan = new DiscoveryPlan
        {
            SafetyTime = TimeSpan.FromSeconds(3),
            Faults =
            [
                new DiscoveryFault(TimeSpan.FromSeconds(1), DiscoveryFaultKind.Restart, 1, TimeSpan.FromSeconds(1), 0),
                new DiscoveryFault(TimeSpan.FromSeconds(2), DiscoveryFaultKind.NamesHang, 0, TimeSpan.FromSeconds(1), 0),
            ],
        };
        AssertInjects(new DiscoveryScenario(), plan, "script.Stop", "script.DnsStall");
    }

    [Fact]
    public void Every_former_kind_converts_to_the_kind_at_its_position_in_the_scenario()
    {
        Assert.Equal(
            Enum.GetNames<FaultKind>().Select(FaultNames.Parse), ClusterFaults.All.Kinds.Take(Enum.GetNames<FaultKind>().Length));
        Assert.Equal(
            Enum.GetNames<DiscoveryFaultKind>().Select(FaultNames.Parse),
            DiscoveryFault.Supported.Kinds.Take(Enum.GetNames<DiscoveryFaultKind>().Length));
    }

    [Fact]
    public void A_recorded_plan_may_use_a_former_name_but_not_an_unknown_one()
    {
        static object Read(string kind) => PlanText.Read(
            $$"""{"At":"00:00:01","Kind":{{kind}},"Node":0,"Duration":"00:00:01","Amount":0}""", typeof(DiscoveryFault));
        Assert.Equal(MachineFaultKind.StartTwice, ((DiscoveryFault)Read("\"SecondStart\"")).Kind);
        Assert.All(["\"Meteor\"", "\"99\"", "99", "null"], static kind => Assert.Throws<UsageException>(() => Read(kind)));
    }

    [Fact]
    public void A_scenario_refuses_a_fault_that_its_checks_do_not_allow_for()
    {
        var plan = new ClusterPlan { Faults = [new(TimeSpan.Zero, MachineFaultKind.Wipe, FaultTarget.Leader, 0, TimeSpan.Zero, 0)] };
        string? message = new ClusterScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result.Violation?.Message;
        Assert.Contains("cannot inject the fault Wipe", message, StringComparison.Ordinal);
    }

    private static void AssertInjects(IPlannedScenario scenario, object plan, params string[] counters)
    {
        ScenarioOutcome outcome = scenario.Run(new ScenarioRequest { Seed = 1 }, plan);
        Assert.Null(outcome.Result.Violation);
        Assert.All(counters, counter => Assert.Equal(1, outcome.Result.Faults[counter]));
    }
}
