using SimGraph.Cluster.Consensus;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>
/// A node on an older copy of its folder may lead before anybody can tell it. The node that then sees two histories ends, which ends the
/// simulated run too. So each test restarts that node in a second run.
/// </summary>
public sealed class DivergedHistoryTests
{
    private const string Divergence = "unhandled.InvariantViolationException";
    private static readonly TimeSpan LongTime = 20 * SimulatedCluster.ElectionTimeout;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_former_sole_voter_leads_no_more_once_its_cluster_has_reached_it(bool repeatsTerm)
    {
        SimulatedDisk? disk = null;
        SimulatedCluster.Run(3, async cluster =>
        {
            await WriteAsync(cluster);
            disk = cluster.Machines[1].Disk;
            FolderCopy alone = disk.Copy();
            if (repeatsTerm)
            {
                cluster.Machines[1].Crash();
                cluster.Boot(1);
                await WriteAsync(cluster);
            }

            foreach (int node in (int[])[2, 3])
            {
                cluster.Boot(node);
                await cluster.AdministerAsync(administrator =>
                    administrator.ReplaceAsync(new NodeId(node), SimulatedCluster.AddressOf(node), null, CancellationToken.None));
            }

            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
            cluster.Machines[1].Crash();
            await WriteAsync(cluster);
            disk.Restore(alone);
            cluster.Machines[2].Pause();
            cluster.Machines[3].Pause();
            cluster.Boot(1);
            await WriteAsync(cluster);
            cluster.Machines[2].Resume();
            cluster.Machines[3].Resume();
            await cluster.DelayAsync(LongTime);
        }, founders: 1, chancePoints: false, violation: Divergence);

        AssertRefusesStart(disk!, node: 1, founders: 1);
    }

    [Fact]
    public void The_last_holder_of_a_write_does_not_rejoin_a_cluster_that_lacks_it()
    {
        (SimulatedDisk? disk, int holder) = (null, 0);
        SimulatedCluster.Run(3, async cluster =>
        {
            await WriteAsync(cluster);
            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
            holder = await cluster.LeaderAsync();
            int old = (holder % 3) + 1;
            int away = 6 - holder - old;
            FolderCopy copy = cluster.Machines[old].Disk.Copy();
            cluster.Machines[away].Crash();
            await WriteAsync(cluster);
            await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
            disk = cluster.Machines[holder].Disk;
            foreach (Machine other in (Machine[])[cluster.Machines[old], cluster.Machines[away]])
            {
                cluster.World.Network.Partition(cluster.Machines[holder], other);
            }

            cluster.Machines[old].Crash();
            cluster.Machines[old].Disk.Restore(copy);
            cluster.Boot(old);
            cluster.Boot(away);
            await cluster.DelayAsync(LongTime);
            cluster.World.Network.HealAll();
            await cluster.DelayAsync(LongTime);
        }, chancePoints: false, violation: Divergence);

        AssertRefusesStart(disk!, holder, founders: 3);
    }

    private static void AssertRefusesStart(SimulatedDisk disk, int node, int founders)
    {
        FolderCopy left = disk.Copy();
        RunResult result = SimulatedCluster.Run(founders, async cluster =>
        {
            cluster.Machines.Values.ToList().ForEach(static machine => machine.Crash());
            cluster.Machines[node].Disk.Restore(left);
            cluster.Boot(node);
            await cluster.DelayAsync(LongTime);
        }, founds: false, violation: "unhandled.DataFolderException");

        Assert.Contains("different histories", result.Violation!.Message, StringComparison.Ordinal);
    }

    private static Task WriteAsync(SimulatedCluster cluster) => cluster.UseAsync(
        static (client, _) => client.WriteAsync(new(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty)), CancellationToken.None));
}
