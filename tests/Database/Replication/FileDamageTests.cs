using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class FileDamageTests
{
    [Theory]
    [InlineData(DamageKind.LastRecordOfBareQuorum, MachineFaultKind.Stop, 1)]
    [InlineData(DamageKind.LastRecordOfBareQuorum, MachineFaultKind.Crash, 0)]
    [InlineData(DamageKind.LastRecord, MachineFaultKind.PowerLoss, 0)]
    [InlineData(DamageKind.TornWriteOnAll, MachineFaultKind.PowerLoss, 0)]
    public void No_write_is_lost_and_only_damage_after_a_stop_needs_the_operator(DamageKind kind, MachineFaultKind end, long replaced)
    {
        RunResult result = Run(new PlannedDamage(TimeSpan.FromSeconds(1), kind, end, Ordinal: 0));
        Assert.Null(result.Violation);
        Assert.Equal(replaced, result.Counters.GetValueOrDefault("operator.replaced-the-disk"));
        Assert.Equal(replaced == 0, result.Probes.ContainsKey("raft.term-begun-after-cut"));
        Assert.Equal(0, result.Counters.GetValueOrDefault("operator.accepted-cut-logs"));
    }

    [Fact]
    public void Torn_logs_beside_a_voter_that_cannot_return_elect_a_leader_once_the_operator_accepts_them()
    {
        RunResult result = Run(
            new PlannedDamage(TimeSpan.Zero, DamageKind.LastRecord, MachineFaultKind.Stop, Ordinal: 0),
            new PlannedDamage(TimeSpan.FromSeconds(1), DamageKind.TornWriteOnAll, MachineFaultKind.PowerLoss, Ordinal: 0));
        Assert.Null(result.Violation);
        Assert.Equal(2, result.Counters.GetValueOrDefault("operator.accepted-cut-logs"));
    }

    private static RunResult Run(params PlannedDamage[] damage)
    {
        var plan = new ClusterPlan { Clients = 2, SafetyTime = TimeSpan.FromSeconds(7), Damage = damage };
        return new ClusterScenario().Run(new ScenarioRequest { Seed = 1 }, plan).Result;
    }
}
