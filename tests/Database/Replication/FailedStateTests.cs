using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class FailedStateTests
{
    private const int FlushEntries = 8;

    // The failed follower applies nothing, and the leader's heartbeats keep resetting its election timer. It is restarted only if it exits.
    [Fact]
    public void A_follower_ends_when_its_disk_fails_while_it_receives_a_snapshot() => SimulatedCluster.Run(
        size: 3,
        async cluster =>
        {
            Machine follower = cluster.Machines[3];
            follower.Crash();
            await cluster.UseAsync(async (client, _) =>
            {
                var create = new GraphCommand(new CreateNode(LabelSet.Of("item"), PropertyMap.Empty));
                for (int i = 0; i < 5 * FlushEntries; i++)
                {
                    await client.WriteAsync(create, CancellationToken.None);
                }
            });
            cluster.Boot(3);
            await cluster.World.Trace.Triggers.WhenAsync("repl.snapshot-begun", skip: 0, [.. cluster.Machines.Values], default);
            follower.Disk.FailNext(DiskFaultKind.FailedDirectoryFlush);
            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout * 4);
            Assert.IsType<LsmFailedException>(cluster.Nodes[3].Completion.Exception?.InnerException);
        },
        static options => options with { FlushEntries = FlushEntries },
        chancePoints: false);
}
