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
        var self = new NodeId(1);
        var address = new NetworkAddress(machine.Name, Port);
        var node = new ReplicaNode(platform, new ReplicaOptions
        {
            Self = self,
            Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(self, address),
            ClusterId = Name,
            FlushEntries = FlushEntries,
            LogDirectory = $"{Name}/log",
            State = new() { Tree = new() { Folder = $"{Name}/state" } },
        });
        var client = new GraphClient(platform, new ClientOptions { Addresses = [address], ClusterId = Name });
        var taker = new BackupTaker(
            platform, new BackupOptions { Addresses = [address], ClusterId = Name, FollowInterval = FollowInterval });
        await using var writers = new TaskScope(platform.Tasks, "writers");
        try
        {
            await node.StartAsync(stop);
            await WriteAsync(client, stop);
            ScopedTask burst = writers.Run("burst", token => WriteAsync(client, token));
            await taker.TakeAsync(stop);
            await burst.Completion;
            burst = writers.Run("burst", token => WriteAsync(client, token));
            await FollowAsync(platform, taker, stop);
            await burst.Completion;
            await taker.ContinueAsync(stop);
        }
        catch (BackupGapException exception)
        {
            machine.World.Fail(
                ViolationClass.Safety, "backup.lost-its-place", exception.Message,
                "a member keeps the entries that a backup reads next, unless the backup is silent for long or the log is half full.");
        }
        finally
        {
            await client.StopAsync();
            await node.StopAsync();
        }
    }

    private static async Task WriteAsync(GraphClient client, CancellationToken stop)
    {
        for (int i = 0; i < BurstWrites; i++)
        {
            await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of(Name), PropertyMap.Empty)), stop);
        }
    }

    private static async Task FollowAsync(IPlatform platform, BackupTaker taker, CancellationToken stop)
    {
        using var deadline = Deadline.After(platform.Clock, 2 * FollowInterval, stop);
        try
        {
            await taker.FollowAsync(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            // Following ends only in this way.
        }
    }
}
