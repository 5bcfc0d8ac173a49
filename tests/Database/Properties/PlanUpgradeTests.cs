using SimGraph.Properties;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

/// <summary>Reads the plans that commit 5287ce41 has written. Never regenerate them.</summary>
public sealed class PlanUpgradeTests
{
    [Fact]
    public void A_plan_of_fanout_keeps_its_cluster_its_script_and_the_outage_of_its_replica()
    {
        ClusterPlan plan = ReadOld("fanout");

        Assert.Equal((3, 1, 20, 8_308), (plan.Nodes, plan.Clients.Count, plan.FlushEntries, plan.SafetyTime.TotalMilliseconds));
        Assert.Equal([3, 5, 2, 2, 6, 3, 0, 0, 1, 1, 0], plan.Faults.Select(static fault => fault.Ordinal));
        Assert.All(plan.Faults, static fault => Assert.Equal(FaultTarget.AnyMachine, fault.Target));
        Assert.Equal([MachineFaultKind.Crash, MachineFaultKind.Pause], plan.Replicas!.Outage!.Kinds);
        Assert.Null(plan.Outage);
        Assert.Equal(400, ClusterOptionRanges.Tree.Apply(new(), plan.Options).StallLimit.TotalMilliseconds);
    }

    [Fact]
    public void A_plan_of_http_keeps_the_machines_of_its_faults_and_the_outage_of_its_member()
    {
        ClusterPlan plan = ReadOld("http");

        // The old script numbered the monitor first. It now follows the three members.
        Assert.Equal([2, 3, 1, 2], plan.Faults.Select(static fault => fault.Ordinal));
        Assert.True(plan is { Outage: { Ordinal: 2, LeavesNoTimeToServe: true }, Http.Clients: 2, EndsUnderLoad: false });
        Assert.Equal(800, plan.Disk.Flush.Mean.TotalMicroseconds);
    }

    [Fact]
    public void A_plan_of_backup_becomes_its_cluster() =>
        Assert.True(ReadOld("backup") is { Nodes: 3, Faults.Count: 2, Backup.PauseMax.TotalMilliseconds: 1_700 });

    [Fact]
    public void A_plan_of_cluster_gets_the_faults_of_its_workloads()
    {
        ClusterPlan plan = ReadOld("cluster");

        // Three members, five machines of the replicas' workload and the monitor come before the HTTP client.
        Assert.Equal(10 + 31 + 14, plan.Faults.Count);
        Assert.Equal([0, 3, 4, 5, 6, 7], plan.Faults.Skip(10).Take(31).Select(static fault => fault.Ordinal).Distinct().Order());
        Assert.Equal([0, 8], plan.Faults.TakeLast(14).Select(static fault => fault.Ordinal).Distinct().Order());
        Assert.True(plan.EndsUnderLoad);
    }

    [Theory]
    [InlineData("00:00:00", null)]
    [InlineData("00:00:02", 2.0)]
    public void The_flat_settings_of_workloads_move_to_their_records(string pause, double? seconds)
    {
        ClusterPlan plan = Read("cluster", $$"""
            {
                "Clients": 4, "ClientsPerProcess": 2, "ClientConnectionAgeLimit": "00:00:03", "ReadPercent": 7, "PollsMembers": true,
                "Changes": [{ "At": "00:00:01", "Kind": "Grow", "Ordinal": 0 }], "GraphCommandPauseMax": "{{pause}}"
            }
            """);

        Assert.Equal(new() { Count = 4, PerProcess = 2, ConnectionAgeLimit = TimeSpan.FromSeconds(3), ReadPercent = 7 }, plan.Clients);
        Assert.True(plan.Operator is { PollsMembers: true, Changes: [{ Kind: ChangeKind.Grow }] });
        Assert.Equal(seconds, plan.GraphCommands?.PauseMax.TotalSeconds);
    }

    [Theory, Nightly("seeds")]
    [InlineData("cluster")]
    [InlineData("fanout")]
    [InlineData("backup")]
    [InlineData("http")]
    public void An_old_plan_runs_and_a_current_one_is_not_changed(string name)
    {
        ClusterPlan plan = ReadOld(name);

        RunResult result = ScenarioOf(name).Run(new ScenarioRequest { Seed = 1 }, plan).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Equal(PlanText.Write(plan), PlanText.Write(Read(name, PlanText.Write(plan))));
    }

    private static ClusterScenario ScenarioOf(string name) => (ClusterScenario)ScenarioCatalog.All.Single(one => one.Name == name);

    private static ClusterPlan ReadOld(string name) =>
        Read(name, File.ReadAllText(RepositoryFiles.Find("tests", "Shared", "golden", "5287ce41", $"{name}.json")));

    private static ClusterPlan Read(string name, string text)
    {
        RunArtifact recording =
            RunArtifact.Load(RepositoryFiles.Find("tests", "Shared", "golden", "584d7b08", "lost-update-swarm-4.simgraph"));
        return (ClusterPlan)RecordedPlan.Read(ScenarioOf(name), recording with { Plan = text });
    }
}
