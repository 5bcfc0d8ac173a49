using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Fanout;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

public sealed class SlowLinkTests
{
    /// <summary>
    /// The missing entries take longer to arrive than the replica waits for an answer. The fan-out scenario found this case, and it was
    /// shrunk from 22 faults to one.
    /// </summary>
    [Fact]
    public void A_replica_catches_up_over_a_link_that_cannot_carry_the_largest_answer_in_time()
    {
        ClusterPlan plan = ServiceDraws.Small with
        {
            Nodes = 1,
            SafetyTime = TimeSpan.FromSeconds(6),
            Replicas = new() { Forwarders = 2, ReportInterval = TimeSpan.FromMilliseconds(100) },
            FlushEntries = 5000,
            Network = new NetworkOptions { WindowBytes = 1024 },
            Faults = [new(TimeSpan.FromSeconds(4.809), MachineFaultKind.Crash, FaultTarget.AnyMachine, 1, TimeSpan.FromMilliseconds(2), 0)],
        };
        FixedSites slowly = FixedSites.Of(
            2, ("network.latency", FixedAnswer.Largest), ("random.workload", FixedAnswer.Largest), ("schedule", FixedAnswer.Largest),
            ("schedule.due", FixedAnswer.Largest));
        Violation? violation = new FanoutScenario().Run(new ScenarioRequest { Seed = 2, Choices = slowly }, plan).Result.Violation;
        Assert.True(violation is null, violation?.Message);
    }
}
