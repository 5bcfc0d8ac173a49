// An operator error: a new cluster is created with the name of the one that was backed up, and the job that continues the backups now
// connects to it. Its log has the same indexes and often the same terms, and may be shorter or longer than a backup.

using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Workloads.Backup;

/// <summary>Runs a cluster of one node, and checks that no backup of the first cluster is continued from it.</summary>
internal sealed class RefoundedCluster(World world, BackupKeeper keeper, string clusterId)
{
    private const int Port = 7200;

    // More writes would make a run slow. Most first backups of a run are shorter.
    private const int WritesMax = 200;

    private NetworkAddress Address => new(keeper.Machine.Name, Port);

    public Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("backup.refounded");
        var cluster = new OneNodeCluster(clusterId, Address);
        return cluster.ServeAsync(platform, new ReplicaNode(platform, cluster.OptionsIn("refounded")), async client =>
        {
            for (int writes = 1 + random.Next(WritesMax); writes > 0; writes--)
            {
                await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("refounded"), PropertyMap.Empty)), stop);
            }

            foreach (string folder in keeper.Folders)
            {
                if (await platform.Disk.ExistsAsync($"{folder}/backup.manifest", stop))
                {
                    await ContinueAsync(platform, folder, isOld: random.Next(2) == 0, stop);
                }
            }
        }, stop);
    }

    private async Task ContinueAsync(IPlatform platform, string folder, bool isOld, CancellationToken stop)
    {
        if (isOld)
        {
            await BackupKeeper.RemoveUidAsync(platform, folder, stop);
        }

        BackupSummary before = await BackupVerification.DescribeAsync(platform.Disk, folder, stop);
        var taker = new BackupTaker(platform, new BackupOptions { Addresses = [Address], ClusterId = clusterId, Folder = folder });
        try
        {
            BackupSummary after = await taker.ContinueAsync(stop);
            world.Fail(
                ViolationClass.Safety, "backup.other-cluster-accepted",
                $"{folder} ended at {before.End}, and was continued to {after.End} from another cluster with the same name");
        }
        catch (BackupException)
        {
            // The restores that follow check that the attempt has not changed the backup.
            world.Count("backup.other-cluster-refused");
        }
    }
}
