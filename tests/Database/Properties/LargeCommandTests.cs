using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

/// <summary>
/// Runs many large commands on nodes whose log has room for only one. The run checks the log size continuously, and checks at the end that
/// no acknowledged write is lost and that the cluster makes progress.
/// </summary>
public sealed class LargeCommandTests
{
    [Theory, Slow]
    [InlineData(0)]
    [InlineData(12)]
    public void Nodes_respect_the_log_size_limit_even_while_a_follower_is_down(double secondsDead)
    {
        var plan = new ClusterPlan
        {
            Clients = new() { Count = 4, ThinkTimeMax = TimeSpan.FromMilliseconds(100), ReadPercent = 20 },
            FlushEntries = 1000,
            Sizes = new SizePlan(LargePercent: 100, LargeBytes: 20_000, LogCommands: 1),
            Faults = [new(TimeSpan.FromSeconds(2), MachineFaultKind.Crash, FaultTarget.Follower, 0, TimeSpan.FromSeconds(secondsDead), 0)],
        };
        RunResult result = new ClusterScenario().Run(new WorldOptions { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        Assert.True(result.Probes["raft.proposal-refused-log-full"].Hits > 0);
        Assert.True(result.Probes["raft.append-cut-log-full"].Hits > 0);

        // The other nodes truncate their logs without waiting for the dead follower.
        Assert.True(secondsDead == 0 || result.Probes["repl.snapshot-installed"].Hits > 0);
    }
}
