using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Storage;
using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class RunDepthTests
{
    [Fact]
    public void Most_runs_are_small_and_a_few_are_deep()
    {
        ScenarioRequest[] requests = [.. Enumerable.Range(1, 100).Select(static seed => new ScenarioRequest { Seed = (ulong)seed })];
        long[] storage = [.. requests.Select(static one => ((StoragePlan)new StorageScenario().Plan(one)).Limits.WorkMax)];
        int[] cluster = [.. requests.Select(static one => ((ClusterPlan)new ClusterScenario().Plan(one)).FaultStepsMax!.Value)];

        Assert.InRange(storage.Count(size => size > storage.Max() / 2), 1, 25);
        Assert.InRange(cluster.Count(size => size > cluster.Max() / 2), 1, 25);
    }
}
