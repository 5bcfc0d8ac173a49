using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Backup;

/// <summary>
/// Runs a cluster of one node that could compact its log several times between two requests of a backup, and checks that the backup keeps
/// its place: while it is taken, until it is continued, and while it follows.
/// </summary>
internal sealed class BusyCluster(Machine machine)
{
    private const string Name = "busy";
    private const int Port = 7210;
    private const int FlushEntries = 4;
    private const int BurstWrites = 5 * FlushEntries;
    private static readonly TimeSpan FollowInterval = TimeSpan.FromSeconds(2);

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        var address = new NetworkAddress(machine.Name, Port);
        var cluster = new OneNodeCluster(Name, address);
        var node = new ReplicaNode(platform, cluster.OptionsIn(Name) with { FlushEntries = FlushEntries });
        var taker = new BackupTaker(
            platform, new BackupOptions { Addresses = [address], ClusterId = Name, FollowInterval = FollowInterval });
        await cluster.ServeAsync(platform, node, client => BackUpAsync(platform, client, taker, stop), stop);
    }

    private async Task BackUpAsync(IPlatform platform, GraphClient client, BackupTaker taker, CancellationToken stop)
    {
        await using var writers = new TaskScope(platform.Tasks, "writers");
        try
        {
            await WriteAsync(client, stop);
            ScopedTask burst = writers.Run("burst", token => WriteAsync(client, token));
            await taker.TakeAsync(stop);
            await burst.Completion;
            burst = writers.Run("burst", token => WriteAsync(client, token));
            await BackupKeeper.FollowForAsync(platform, taker, 2 * FollowInterval, stop);
            await burst.Completion;
            await taker.ContinueAsync(stop);
        }
        catch (BackupGapException exception)
        {
            machine.World.Fail(
                ViolationClass.Safety, "backup.lost-its-place", exception.Message,
                "a member keeps the entries that a backup reads next, unless the backup is silent for long or the log is half full.");
        }
    }

    private static async Task WriteAsync(GraphClient client, CancellationToken stop)
    {
        for (int i = 0; i < BurstWrites; i++)
        {
            await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of(Name), PropertyMap.Empty)), stop);
        }
    }
}
