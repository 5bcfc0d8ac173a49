using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

/// <summary>An operator runs <c>restore</c> once for each member, and not always to the same index.</summary>
public sealed class RestoredClusterTests
{
    private static CancellationToken None => CancellationToken.None;

    [Theory]
    [InlineData(0, 1)]
    [InlineData(0, 3)]
    [InlineData(1, 1)]
    [InlineData(2, 1)]
    [InlineData(2, 3)]
    [InlineData(4, 3)]
    public void Only_folders_of_the_same_state_form_a_cluster(int surplus, int odd) => Assert.Null(Worlds.Run(
        1,
        async (world, _) => await world.AddMachine("n1", new()).Boot((platform, _) => RestoreAsync(platform, surplus, odd)).Exited,
        static options => options with { ChancePoints = false }).Violation);

    private static async Task RestoreAsync(IPlatform platform, int surplus, int odd)
    {
        ImmutableSortedDictionary<NodeId, NetworkAddress> members = Enumerable.Range(1, 3)
            .ToImmutableSortedDictionary(static id => new NodeId(id), static id => ClusterAround.AddressOf(1, 7000 + id));
        ulong end = await TakeBackupAsync(platform);
        var nodes = new List<ReplicaNode>();
        for (int id = 1; id <= 3; id++)
        {
            ReplicaOptions options = ClusterAround.Options(id, 3) with { ClusterId = "second", Members = members };
            var restore = new RestoreOptions
            {
                ClusterId = options.ClusterId,
                Members = options.Members,
                Folder = $"run-{id}",
                Index = id == odd ? end : end - (ulong)surplus,
            };
            await BackupRestore.RestoreAsync(platform, platform.Disk, "backup", restore, None);
            nodes.Add(await StartAsync(platform, options, restore.FolderOf(new NodeId(id))));
        }

        await platform.Clock.DelayAsync(TimeSpan.FromSeconds(30), None);

        Assert.All(nodes, node => Assert.Equal(surplus == 0 || node != nodes[odd - 1], node.Cluster.IsKnown));
        Assert.Equal(surplus > 0, nodes[odd - 1].Status.Refusal?.Contains("different clusters", StringComparison.Ordinal) ?? false);
        foreach (ReplicaNode node in nodes)
        {
            await node.StopAsync();
        }
    }

    private static async Task<ulong> TakeBackupAsync(IPlatform platform)
    {
        ReplicaNode node = await StartAsync(platform, ClusterAround.Options(1, 1), "first");
        var client = new GraphClient(platform, ClusterAround.Client(1));
        var taker = new BackupTaker(platform, new BackupOptions { Addresses = [ClusterAround.AddressOf(1)], Folder = "backup" });
        var command = new GraphCommand(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));
        await client.WriteAsync(command, None);
        await taker.TakeAsync(None);
        for (int i = 0; i < 4; i++)
        {
            await client.WriteAsync(command, None);
        }

        BackupSummary backup = await taker.ContinueAsync(None);
        await client.StopAsync();
        await node.StopAsync();
        return backup.End.Index;
    }

    private static async Task<ReplicaNode> StartAsync(IPlatform platform, ReplicaOptions options, string folder)
    {
        var node = new ReplicaNode(platform, options with
        {
            LogDirectory = $"{folder}/log",
            State = new StateMachineOptions { Tree = new LsmOptions { Folder = $"{folder}/state" } },
        });
        await (folder == "first" ? node.TellToFound() : node).StartAsync(None);
        return node;
    }
}
