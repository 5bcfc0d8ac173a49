using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Discovery;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Shrinking;

/// <summary>Recordings contain the fault names that <c>shrink</c> wrote at commit 9039a12e.</summary>
public sealed class FormerFaultNamesTests
{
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
}
