using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>A member that has lost its disk is replaced under the same ID, without a leader change.</summary>
public sealed class ReplacedMemberTests
{
    private static readonly GraphCommand Command = new(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));

    [Fact]
    public void A_member_without_its_disk_is_replaced_and_votes()
    {
        RunResult result = SimulatedCluster.Run(3, async cluster =>
        {
            int leader = await cluster.LeaderAsync();
            int wiped = (leader % 3) + 1;
            int third = (wiped % 3) + 1;
            await cluster.UntilAsync(() => cluster.Nodes.Values.All(static node =>
                node.Status.Membership?.Voters.All(static voter => voter.Incarnation != 0) == true));
            await WriteAsync(cluster);
            cluster.Machines[wiped].Crash();
            cluster.Machines[wiped].Wipe();
            cluster.Boot(wiped);
            await cluster.DelayAsync(5 * SimulatedCluster.ElectionTimeout);
            await cluster.AdministerAsync(async administrator =>
            {
                ClusterDescription replaced = await administrator.ReplaceAsync(
                    new NodeId(wiped), address: null, priority: null, CancellationToken.None);
                Assert.True(replaced.Membership.IsVoter(new NodeId(wiped)));
            });

            // After this crash, a quorum needs the vote of the replaced member.
            cluster.Machines[third].Crash();
            await WriteAsync(cluster);
        });
        Assert.True(result.Probes["raft.message-for-another-folder"].Hits > 0);
    }

    private static Task WriteAsync(SimulatedCluster cluster) => cluster.UseAsync(
        static async (client, _) => Assert.True((await client.WriteAsync(Command, CancellationToken.None)).IsApplied));
}
