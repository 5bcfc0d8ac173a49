using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Presets;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

/// <summary>Whole nodes make progress under the weakest conditions that Raft allows.</summary>
public sealed class ClusterLivenessTests
{
    private static readonly ClusterPlan Short =
        new() { Clients = new() { Count = 1, OperationsMax = 4 }, SafetyTime = TimeSpan.FromSeconds(4) };

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_voter_or_learner_on_a_slow_link_needs_one_snapshot_although_the_writes_never_pause(int drawn)
    {
        RunResult result = Run(SlowLinks.Draw(Short, (_, _) => drawn));

        Assert.Equal(1, result.Counters["cluster.snapshots-installed"]);
    }

    [Theory]
    [InlineData(RecoveryLoad.NoWrites)]
    [InlineData(RecoveryLoad.SteadyWrites)]
    public void A_bare_quorum_recovers_with_a_member_that_lags(RecoveryLoad load)
    {
        RunResult result = Run(Short with
        {
            LateJoinAt = Short.SafetyTime * 2,
            RecoveryLoad = load,
            Outage = new PlannedOutage(new LastingFaults { Kinds = [MachineFaultKind.PowerLoss] }, FaultTarget.Leader, 0, Operations: 2),
        });

        Assert.True(result.Probes[ClusterProbes.ServedByMajority].Hits > 0);
    }

    // Nodes 1 and 2 are cut from the quorum of nodes 3 to 5, except that the leader, node 1, still keeps node 5 from voting.
    [Fact]
    public void A_quorum_replaces_a_leader_that_reaches_only_one_of_its_members()
    {
        RunResult result = Run(Short with
        {
            Nodes = 5,
            Priorities = 1,
            RecoveryLoad = RecoveryLoad.NoWrites,
            Outage = new PlannedOutage(new LastingFaults(), FaultTarget.Leader, 0, Operations: 2) { CutLinks = 0b1111_0111 },
        });

        Assert.True(result.Probes["raft.leader-stepped-down-without-quorum"].Hits > 0);
        Assert.True(result.Probes[ClusterProbes.ServedByMajority].Hits > 0);
    }

    private static RunResult Run(ClusterPlan plan)
    {
        RunResult result = new ClusterScenario().Run(new WorldOptions { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        Assert.Equal(0, result.Counters[Exemptions.NoProgressPromised.Counter]);
        return result;
    }
}
