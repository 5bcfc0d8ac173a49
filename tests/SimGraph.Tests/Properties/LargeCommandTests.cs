using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

/// <summary>
/// Many large commands, and nodes that hold one of them in their log: the run checks all the time what they hold, and at the end that
/// nothing acknowledged is lost and that everything goes on.
/// </summary>
public sealed class LargeCommandTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(12)]
    public void Nodes_keep_to_the_bytes_of_their_log_also_while_a_follower_is_dead(double secondsDead)
    {
        var plan = new ClusterPlan
        {
            Clients = 4,
            ThinkTimeMax = TimeSpan.FromMilliseconds(100),
            ReadPercent = 20,
            FlushEntries = 1000,
            Sizes = new SizePlan(LargePercent: 100, LargeBytes: 20_000, LogCommands: 1),
            Faults = [new(TimeSpan.FromSeconds(2), MachineFaultKind.Crash, FaultTarget.Follower, 0, TimeSpan.FromSeconds(secondsDead), 0)],
        };
        RunResult result = new ClusterScenario().Run(new WorldOptions { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        Assert.True(result.Probes["raft.proposal-refused-log-full"].Hits > 0);
        Assert.True(result.Probes["raft.append-cut-log-full"].Hits > 0);

        // The log of the others does not wait for one that is dead.
        Assert.True(secondsDead == 0 || result.Probes["repl.snapshot-installed"].Hits > 0);
    }
}
