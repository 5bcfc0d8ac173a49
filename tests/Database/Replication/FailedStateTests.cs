using SimGraph.Replication.Node;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class FailedStateTests
{
    private const int FlushEntries = 8;
    private static readonly TimeSpan StallLimit = TimeSpan.FromSeconds(1);

    // The failed follower applies nothing, and the leader's heartbeats keep resetting its election timer. It is restarted only if it exits.
    [Fact]
    public void A_follower_ends_when_its_disk_fails_while_it_receives_a_snapshot() => SimulatedCluster.Run(
        size: 3,
        async cluster =>
        {
            Machine follower = cluster.Machines[3];
            follower.Crash();
            await WriteAsync(cluster);
            cluster.Boot(3);
            await cluster.World.Trace.Triggers.WhenAsync("repl.snapshot-begun", skip: 0, [.. cluster.Machines.Values], default);
            follower.Disk.FailNext(DiskFaultKind.FailedDirectoryFlush);
            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout * 4);
            Assert.IsType<LsmFailedException>(cluster.Nodes[3].Completion.Exception?.InnerException);
        },
        static options => options with { FlushEntries = FlushEntries },
        chancePoints: false);

    // The follower survives this failure. When it stops, the rules for its disk require the warning.
    [Fact]
    public void A_follower_warns_when_it_cannot_store_a_snapshot() => SimulatedCluster.Run(
        size: 3,
        async cluster =>
        {
            Machine follower = cluster.Machines[3];
            follower.Crash();
            await WriteAsync(cluster);
            cluster.Boot(3);
            await cluster.World.Trace.Triggers.WhenAsync("repl.snapshot-begun", skip: 0, [.. cluster.Machines.Values], default);
            follower.Disk.FailNext(DiskFaultKind.WriteError);
            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout * 10);
            Assert.True(follower.Process!.DiskRules!.HasSeenFailure);
            Assert.Equal(cluster.Nodes[await cluster.LeaderAsync()].Status.AppliedIndex, cluster.Nodes[3].Status.AppliedIndex);
        },
        static options => options with { FlushEntries = FlushEntries },
        chancePoints: false);

    [Fact]
    public void A_node_outwaits_a_flush_that_is_slower_than_the_stall_limit() => SimulatedCluster.Run(
        size: 3,
        async cluster =>
        {
            int leader = await cluster.LeaderAsync();
            int slow = (leader % 3) + 1;
            cluster.Machines[slow].Disk.StallFor(StallLimit * 20, "state");
            await WriteAsync(cluster);
            await cluster.DelayAsync(StallLimit * 10);
            Assert.True(cluster.Nodes[slow].Status.AppliedIndex < cluster.Nodes[leader].Status.AppliedIndex);
            await cluster.DelayAsync(StallLimit * 20);
            Assert.False(cluster.Nodes[slow].Completion.IsCompleted);
            Assert.Equal(cluster.Nodes[leader].Status.AppliedIndex, cluster.Nodes[slow].Status.AppliedIndex);
        },
        WithSmallMemtables,
        chancePoints: false);

    private static ReplicaOptions WithSmallMemtables(ReplicaOptions options) => options with
    {
        State = new() { Tree = options.State.Tree with { MemtableBytes = 1 << 10, ImmutableMemtablesMax = 1, StallLimit = StallLimit } },
    };

    private static Task WriteAsync(SimulatedCluster cluster) => cluster.UseAsync(static async (client, _) =>
    {
        var create = new GraphCommand(new CreateNode(LabelSet.Of("item"), PropertyMap.Empty));
        for (int i = 0; i < 5 * FlushEntries; i++)
        {
            await client.WriteAsync(create, CancellationToken.None);
        }
    });
}
