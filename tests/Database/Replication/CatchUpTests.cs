using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>A follower that lags catches up, at a bounded cost for its leader.</summary>
public sealed class CatchUpTests
{
    private const int FlushEntries = 8;
    private const int LogBytesMax = 256 * 1024;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    [Fact, Slow]
    public void The_log_is_kept_for_an_interrupted_snapshot_until_the_follower_has_been_silent_for_long() =>
        RunWithInterruptedSnapshot(async (cluster, leader, start) =>
        {
            await cluster.DelayAsync(TimeSpan.FromSeconds(45));
            Assert.True(leader.Status.LogStart.Index > start);
        });

    [Fact]
    public void The_log_is_kept_for_an_interrupted_snapshot_until_it_is_half_full() =>
        RunWithInterruptedSnapshot(async (cluster, leader, start) =>
        {
            await WriteAsync(cluster, count: 8, LogBytesMax / 16);
            Assert.True(leader.Status.LogStart.Index > start);
        });

    [Fact]
    public void A_leader_ends_at_damage_in_its_snapshot_and_another_one_sends_it() => RunWithLaggard(async (cluster, leader) =>
    {
        Machine machine = cluster.Machines[leader];
        foreach (string table in machine.Disk.Files().Where(static path => path.EndsWith(".sst", StringComparison.Ordinal)))
        {
            Assert.True(machine.Disk.FlipBit(table, offset: 100, bit: 0));
        }

        cluster.Boot(3);
        await cluster.DelayAsync(Patience);
        Assert.IsType<LsmCorruptException>(cluster.Nodes[leader].Completion.Exception?.InnerException);
        Assert.True(cluster.Nodes[3].Status.AppliedIndex > cluster.Nodes[leader].Status.CommitIndex);
    });

    [Fact]
    public void A_leader_hands_over_when_a_read_of_its_snapshot_hangs() => RunWithLaggard(async (cluster, leader) =>
    {
        cluster.Machines[leader].Disk.StallFor(Patience * 2, "state");
        cluster.Boot(3);
        await cluster.DelayAsync(Patience);
        Assert.True(cluster.Nodes[3].Status.AppliedIndex > 5 * FlushEntries);
        await cluster.DelayAsync(Patience);
    });

    [Fact]
    public void A_new_node_follows_a_leader_that_moves_before_it_has_sent_the_membership()
    {
        NetworkAddress address = SimulatedCluster.AddressOf(1);
        SimulatedCluster.Run(
            size: 2,
            async cluster =>
            {
                await cluster.AdministerAsync(static administrator =>
                    administrator.AddLearnerAsync(new NodeId(2), SimulatedCluster.AddressOf(2), 0, CancellationToken.None));
                cluster.Boot(2);
                await cluster.World.Trace.Triggers.WhenAsync("raft.append-rejected", skip: 0, [cluster.Machines[2]], default);
                cluster.Machines[1].Crash();
                address = address with { Port = address.Port + 1 };
                cluster.Boot(1);
                await cluster.DelayAsync(Patience);
                Assert.Equal(cluster.Nodes[1].Status.CommitIndex, cluster.Nodes[2].Status.AppliedIndex);
            },
            options => options.Self.Value == 2 ? options
                : options with { AdvertisedAddress = address, Members = options.Members.SetItem(options.Self, address) },
            founders: 1, chancePoints: false);
    }

    private static void RunWithInterruptedSnapshot(Func<SimulatedCluster, ReplicaNode, ulong, Task> test) =>
        RunWithLaggard(async (cluster, leader) =>
        {
            cluster.Boot(3);
            await cluster.World.Trace.Triggers.WhenAsync("repl.snapshot-begun", skip: 0, [cluster.Machines[3]], default);
            cluster.Machines[3].Crash();
            ulong start = cluster.Nodes[leader].Status.LogStart.Index;
            await WriteAsync(cluster, 5 * FlushEntries, bytes: 1);
            Assert.Equal(start, cluster.Nodes[leader].Status.LogStart.Index);
            await test(cluster, cluster.Nodes[leader], start);
        });

    /// <summary>Node 3 is off, and needs a snapshot. The test receives the number of the leader.</summary>
    private static void RunWithLaggard(Func<SimulatedCluster, int, Task> test) => SimulatedCluster.Run(
        size: 3,
        async cluster =>
        {
            await cluster.UntilAsync(() => cluster.Nodes.GetValueOrDefault(3)?.Status.Membership?.Find(new NodeId(3))?.Incarnation > 0);
            cluster.Machines[3].Crash();
            await WriteAsync(cluster, 5 * FlushEntries, bytes: 1);
            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
            await test(cluster, await cluster.LeaderAsync());
        },
        static options => options with
        {
            FlushEntries = FlushEntries,
            LogBytesMax = LogBytesMax,
            RequestBytesMax = LogBytesMax / 4,
            State = new() { Tree = new() { Folder = "state", BlockCacheBytes = 0 } },
        },
        chancePoints: false);

    private static Task WriteAsync(SimulatedCluster cluster, int count, int bytes) => cluster.UseAsync(async (client, _) =>
    {
        var create = new CreateNode(LabelSet.Of("item"), PropertyMap.Of(("data", PropertyValue.FromBytes(new byte[bytes]))));
        for (int i = 0; i < count; i++)
        {
            Assert.True((await client.WriteAsync(new GraphCommand(create), CancellationToken.None)).IsApplied);
        }
    });
}
