using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class HungDiskTests
{
    /// <summary>
    /// The second power loss releases a node that is stopping on a hung disk. A second hung-disk fault then hits that node.
    /// </summary>
    [Fact, Slow]
    public void A_stop_on_a_hung_disk_completes_after_a_second_hang()
    {
        var plan = new ClusterPlan
        {
            Clients = new() { Count = 5, ThinkTimeMax = TimeSpan.FromMilliseconds(20) },
            SafetyTime = TimeSpan.FromSeconds(5),
            Faults =
            [
                Fault(1_000, MachineFaultKind.PowerLossOfAll, durationMilliseconds: 500),
                Fault(1_100, MachineFaultKind.PowerLossOfAll, durationMilliseconds: 2_000),
                Fault(2_000, MachineFaultKind.StopOnHungDisk, amount: 2_400),
                Fault(3_500, MachineFaultKind.StopOnHungDisk, amount: 29_400),
            ],
        };
        RunResult result = new ClusterScenario().Run(new WorldOptions { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        Assert.Equal(1, result.Counters["cluster.hangs-during-stops"]);
    }

    private static PlannedFault Fault(int atMilliseconds, MachineFaultKind kind, int durationMilliseconds = 0, int amount = 0) =>
        new(
            TimeSpan.FromMilliseconds(atMilliseconds), kind, FaultTarget.Numbered, 2, TimeSpan.FromMilliseconds(durationMilliseconds),
            amount);
}
