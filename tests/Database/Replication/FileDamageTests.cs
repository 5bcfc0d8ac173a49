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
    [InlineData(DamageKind.LastRecordOfBareQuorum, MachineFaultKind.Crash, 1)]
    [InlineData(DamageKind.TornWriteOnAll, MachineFaultKind.PowerLoss, 0)]
    public void No_write_is_lost_and_only_damage_needs_the_operator(DamageKind kind, MachineFaultKind end, long replaced)
    {
        RunResult result = Run(new PlannedDamage(TimeSpan.FromSeconds(1), kind, end, Ordinal: 0));
        Assert.Null(result.Violation);
        Assert.Equal(replaced, result.Counters.GetValueOrDefault("operator.replaced-the-disk"));
        Assert.Equal(replaced == 0, result.Probes.ContainsKey("raft.term-begun-after-cut"));
        Assert.Equal(0, result.Counters.GetValueOrDefault("operator.accepted-cut-logs"));
    }

    // Whether the node notices the damage depends on the sectors that the power loss keeps.
    [Fact]
    public void Damage_that_looks_like_a_torn_write_is_repaired_without_the_operator()
    {
        var damage = new PlannedDamage(TimeSpan.FromSeconds(1), DamageKind.LastRecord, MachineFaultKind.PowerLoss, Ordinal: 0);
        Assert.Contains(Enumerable.Range(1, 32).Select(seed => Run((ulong)seed, damage)), static result =>
        {
            Assert.Null(result.Violation);
            return result.Probes.ContainsKey("raft.term-begun-after-cut") && !result.Counters.ContainsKey("operator.replaced-the-disk");
        });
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

    private static RunResult Run(params PlannedDamage[] damage) => Run(seed: 1, damage);

    private static RunResult Run(ulong seed, params PlannedDamage[] damage)
    {
        var plan = new ClusterPlan { Clients = new() { Count = 2 }, SafetyTime = TimeSpan.FromSeconds(7), Damage = damage };
        return new ClusterScenario().Run(new ScenarioRequest { Seed = seed }, plan).Result;
    }
}
