using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>Progress is no stall, although the buffers of a slow link hold more than it carries within any timeout.</summary>
public sealed class BufferedLinkTests
{
    private const int BytesPerSecond = 40_000;
    private const int Seconds = 12;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_voter_that_the_leader_needs_catches_up_on_one_connection(bool needsSnapshot)
    {
        RunResult result = SimulatedCluster.Run(3, async cluster =>
        {
            int leader = await cluster.LeaderAsync();
            (int slow, int third) = ((leader % 3) + 1, ((leader + 1) % 3) + 1);
            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
            cluster.Machines[slow].Crash();
            await cluster.UseAsync(static async (client, _) =>
            {
                for (int i = 0; i < 10 * Seconds; i++)
                {
                    await client.WriteAsync(ClusterAround.Write(BytesPerSecond / 10), CancellationToken.None);
                }
            });
            ReplicaStatus before = cluster.Nodes[leader].Status;
            cluster.World.Network.Bloat(cluster.Machines[leader], cluster.Machines[slow], BytesPerSecond, TimeSpan.FromHours(1));
            cluster.Boot(slow);
            await cluster.DelayAsync(TimeSpan.FromSeconds(2));
            cluster.Machines[third].Crash();

            await cluster.DelayAsync(TimeSpan.FromSeconds(1.25 * Seconds));

            Assert.Equal(before.Last, cluster.Nodes[slow].Status.Last);
            Assert.Equal((ConsensusRole.Leader, before.Term), (cluster.Nodes[leader].Status.Role, cluster.Nodes[leader].Status.Term));
        }, Configure, chancePoints: false);

        // Each of the other two nodes connects again after the restart.
        Assert.Equal(2, result.Probes["repl.reconnected"].Hits);
        Assert.Equal(needsSnapshot, result.Probes.ContainsKey("repl.snapshot-installed"));

        ReplicaOptions Configure(ReplicaOptions options) => options with
        {
            FlushEntries = needsSnapshot ? 4 : 10_000,
            SnapshotChunkBytes = BytesPerSecond / 10,
            AppendBytesMax = BytesPerSecond / 2,
            ElectionTimeout = TimeSpan.FromSeconds(1),
            WriteLimit = TimeSpan.FromSeconds(2),
        };
    }
}
