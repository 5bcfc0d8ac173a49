using SimGraph.Properties.Discovery;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties.Plans;

/// <summary>Shrinking combines fault scripts with clusters other than the ones they were generated for.</summary>
public sealed class CrossedPlanTests
{
    [Theory]
    [InlineData(MachineFaultKind.Pause)]
    [InlineData(MachineFaultKind.CutOff)]
    public void A_fault_for_a_node_that_a_smaller_cluster_lacks_hits_another_node(MachineFaultKind kind)
    {
        var plan = new DiscoveryPlan
        {
            Faults = [new DiscoveryFault(TimeSpan.FromSeconds(1), kind, Node: 6, TimeSpan.FromSeconds(1), Amount: 0)],
        };
        RunResult result = new DiscoveryScenario().Run(new WorldOptions { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        Assert.Equal(1, result.Faults[$"script.{kind}"]);
    }
}
