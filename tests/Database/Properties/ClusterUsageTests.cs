using SimGraph.Cluster.Consensus;
using SimGraph.Properties;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Node;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class ClusterUsageTests
{
    private static readonly ClusterPlan Short = new()
    {
        Clients = new() { Count = 2, OperationsMax = 4 },
        SafetyTime = TimeSpan.FromSeconds(2),
    };

    [Fact]
    public void A_member_that_was_absent_follows_a_leader_on_a_new_disk_at_a_new_address()
    {
        TimeSpan at = TimeSpan.FromSeconds(2);
        RunResult result = Run(Short with
        {
            Nodes = 5,
            SafetyTime = TimeSpan.FromSeconds(8),
            Operator = new()
            {
                Changes =
                [
                    new(at, ChangeKind.Leave, 0), new(at, ChangeKind.MoveToNewDisk, 421),
                    new(at, ChangeKind.Transfer, 0) { IsFollowUp = true }, new(at, ChangeKind.Return, 0), new(at, ChangeKind.Move, 0),
                ],
            },
        });

        Assert.Equal(1, result.Counters["operator.replaced-the-disk"]);
        Assert.Equal(1, result.Counters["operator.made-leader"]);
        Assert.Equal(2, result.Counters["operator.moved"]);
    }

    [Fact]
    public void Clients_on_shared_connections_are_served_while_the_former_leader_stays_paused()
    {
        RunResult result = Run(Short with
        {
            Clients = Short.Clients with { SharesConnections = true, PerProcess = 2 },
            Outage = new PlannedOutage(new LastingFaults { Kinds = [MachineFaultKind.Pause] }, FaultTarget.Leader, 0, Operations: 4),
        });

        Assert.True(result.Probes[ClusterProbes.ServedByMajority].Hits > 0);
    }

    [Theory]
    [InlineData(-5, 100)]
    [InlineData(0, 100)]
    [InlineData(50, 800)]
    [InlineData(100, 5_000)]
    [InlineData(999, 5_000)]
    public void An_option_stays_within_its_range(int percent, int milliseconds)
    {
        var options = new ReplicaOptions { Self = new NodeId(1), Members = null! };
        PlannedOption[] planned = [new("Replica.ConnectLimit", percent)];

        Assert.Equal(milliseconds, ClusterOptionRanges.Replica.Apply(options, planned).ConnectLimit.TotalMilliseconds);
    }

    [Fact]
    public void A_change_of_the_membership_has_no_side_effects()
    {
        var first = new Member(new NodeId(1), "n1:1", 2, 7);
        var second = new Member(new NodeId(2), "n2:1", 0);
        var before = new Membership([first, second], []);

        Assert.Null(MembershipSteps.FindMistake(before, new([first with { Address = "n1:2" }, second with { Incarnation = 8 }], [])));
        Assert.NotNull(MembershipSteps.FindMistake(before, new([first with { Incarnation = 0 }, second], [])));
        Assert.NotNull(MembershipSteps.FindMistake(before, new([first with { Priority = 0 }, second], [])));
        Assert.NotNull(MembershipSteps.FindMistake(before, new([first with { Address = "n1:2" }], [])));
    }

    // The follower's state hangs in a read, so its log fills up, and a snapshot waits for that state. The next read fails during a stop.
    [Fact, Slow]
    public void A_node_that_fails_abandons_the_snapshot_that_it_has_received()
    {
        const int NextRead = (int)StarvationTarget.NextRead;
        TimeSpan millisecond = TimeSpan.FromMilliseconds(1);
        RunResult result = Run(new ClusterPlan
        {
            Clients = new() { Count = 2, ThinkTimeMax = millisecond * 30 },
            SafetyTime = millisecond * 4_000,
            Priorities = 1,
            ReadsFromDisk = true,
            FlushEntries = 8,
            Sizes = new(LargePercent: 100, LargeBytes: 4_096, LogCommands: 1),
            Options = [new("Tree.TablesOpenMax", 0)],
            Faults =
            [
                new(millisecond * 2_000, MachineFaultKind.Starve, FaultTarget.AnyMachine, 2, millisecond * 1_050, NextRead),
                new(millisecond * 3_000, MachineFaultKind.Stop, FaultTarget.Numbered, 2, millisecond * 300, 0),
                new(millisecond * 3_001, MachineFaultKind.ReadError, FaultTarget.AnyMachine, 2, millisecond * 100, 0),
            ],
        });

        Assert.True(result.Probes["raft.snapshot-installed"].Hits > result.Probes["repl.snapshot-installed"].Hits);
    }

    private static RunResult Run(ClusterPlan plan)
    {
        RunResult result = new ClusterScenario().Run(new WorldOptions { Seed = 1 }, plan).Result;
        Assert.Null(result.Violation);
        return result;
    }
}
