using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>A data folder has one owner, and belongs to one node of one cluster.</summary>
public sealed class DataFolderTests
{
    [Fact]
    public void A_member_without_its_disk_has_no_vote_until_it_is_replaced()
    {
        SimulatedCluster.Run(3, async cluster =>
        {
            int leader = await cluster.LeaderAsync();
            await UntilRecordedAsync(cluster, leader);
            int wiped = (leader % 3) + 1;
            int late = (wiped % 3) + 1;

            // Only the leader and the member that is about to be wiped receive this write.
            cluster.Machines[late].Crash();
            await cluster.UseAsync(static (client, _) => client.WriteAsync(Create(), CancellationToken.None));
            cluster.Machines[wiped].Crash();
            cluster.Machines[wiped].Wipe();
            cluster.Machines[leader].Crash();
            cluster.Boot(wiped);
            cluster.Boot(late);
            await cluster.DelayAsync(20 * SimulatedCluster.ElectionTimeout);
            Assert.DoesNotContain(cluster.Nodes, node => node.Key != leader && node.Value.Status.Role == ConsensusRole.Leader);

            cluster.Boot(leader);
            Assert.Equal(leader, await cluster.LeaderAsync(leader, late));
            await cluster.AdministerAsync(async administrator =>
            {
                var id = new NodeId(wiped);
                await administrator.RemoveAsync(id, CancellationToken.None);
                await administrator.AddLearnerAsync(id, SimulatedCluster.AddressOf(wiped), priority: 0, CancellationToken.None);
                ClusterDescription replaced = await administrator.PromoteAsync(id, CancellationToken.None);
                Assert.Equal(
                    3, replaced.Membership.Voters.Select(static voter => voter.Incarnation).Where(static folder => folder != 0).Distinct()
                        .Count());
            });
            await cluster.UntilAsync(() => cluster.Nodes[wiped].Status.AppliedIndex == cluster.Nodes[leader].Status.AppliedIndex);
        });
    }

    [Fact]
    public void A_folder_of_an_earlier_cluster_is_refused_and_the_new_cluster_keeps_running()
    {
        SimulatedCluster.Run(3, async cluster =>
        {
            await UntilRecordedAsync(cluster, await cluster.LeaderAsync());
            await cluster.UseAsync(static (client, _) => client.WriteAsync(Create(), CancellationToken.None));
            await cluster.UntilAsync(() => cluster.Nodes[3].Status.AppliedIndex >= 3);
            foreach (Machine machine in cluster.Machines.Values)
            {
                machine.Crash();
            }

            foreach (int node in (int[])[1, 2])
            {
                cluster.Machines[node].Wipe();
            }

            cluster.Boot(1);
            cluster.Boot(2);
            await cluster.FoundAsync(1);
            cluster.Boot(3);
            await cluster.UseAsync(static (client, _) => client.WriteAsync(Create(), CancellationToken.None));
            await cluster.DelayAsync(20 * SimulatedCluster.ElectionTimeout);
            Assert.NotEqual(cluster.Nodes[1].Status.Membership!.Cluster, cluster.Nodes[3].Status.Membership!.Cluster);
            Assert.NotEqual(ConsensusRole.Leader, cluster.Nodes[3].Status.Role);
            Assert.Contains(cluster.Nodes, static node => node.Key != 3 && node.Value.Status.Role == ConsensusRole.Leader);
        });
    }

    [Fact]
    public void A_second_process_on_a_folder_ends_and_changes_nothing() => RunAlone(async (machine, platform) =>
    {
        ReplicaNode first = await StartAsync(platform, 7000);
        IReadOnlyList<string> files = machine.Disk.Files();
        await Assert.ThrowsAsync<DataFolderException>(() => StartAsync(platform, 7001));
        Assert.Equal(files, machine.Disk.Files());
        Assert.False(first.Completion.IsCompleted);
        await first.StopAsync();

        // The stop has released the folder's lock.
        await (await StartAsync(platform, 7001)).StopAsync();
    });

    [Fact]
    public void A_folder_that_has_lost_its_log_is_refused() => RunAlone(async (machine, platform) =>
    {
        ReplicaNode first = await StartAsync(platform, 7000);
        while (first.Status.AppliedIndex == 0)
        {
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        }

        await first.StopAsync();
        foreach (string path in machine.Disk.Files().Where(static path => path.Contains('/', StringComparison.Ordinal)))
        {
            await platform.Disk.DeleteAsync(path, CancellationToken.None);
        }

        DataFolderException refused = await Assert.ThrowsAsync<DataFolderException>(() => StartAsync(platform, 7000));
        Assert.Contains("has lost its log", refused.Message, StringComparison.Ordinal);
    });

    [Fact]
    public void A_folder_without_an_identity_opens_completely_and_gets_one() => RunAlone(async (machine, platform) =>
    {
        // A server built from commit b7829e1 wrote these files: an index, nodes with values of many types (one node deleted), an edge, and
        // the audit log of these requests.
        string golden = RepositoryFiles.Find("tests", "Database", "Replication", "golden", "node-of-b7829e1");
        foreach (string file in Directory.EnumerateFiles(golden, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            string path = Path.GetRelativePath(golden, file).Replace(Path.DirectorySeparatorChar, '/');
            await platform.Disk.CreateDirectoryAsync(DiskPath.DirectoryOf(path), CancellationToken.None);
            await using IFile copy = await platform.Disk.OpenAsync(path, FileOpenMode.CreateNew, CancellationToken.None);
            await copy.WriteDurablyAsync(0, File.ReadAllBytes(file), CancellationToken.None);
        }

        ReplicaNode node = await StartAsync(platform, 7000);
        while (node.Status.Membership is not { Cluster.IsKnown: true } || node.Status.AppliedIndex < node.Status.Last.Index)
        {
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        }

        Assert.Equal(
            7, Assert.IsType<CountAnswer>(await node.Graph!.AskAsync(new CountNodes("item"), at: null, CancellationToken.None)).Count);
        Assert.True((await node.Graph.VerifyAsync(CancellationToken.None)).IsSound);
        Assert.Contains("identity", machine.Disk.Files());
        Assert.True((await AuditLog.VerifyFolderAsync(platform.Disk, "audit", CancellationToken.None)).IsSound);
        await node.StopAsync();
    });

    [Fact]
    public void A_backup_has_one_writer() => RunAlone(async (_, platform) =>
    {
        await using IAsyncDisposable held = await FolderLock.TakeAsync(platform.Disk, "backup", CancellationToken.None);
        var taker = new BackupTaker(platform, new BackupOptions { Addresses = [new NetworkAddress("n1", 7000)], Folder = "backup" });
        await Assert.ThrowsAsync<DataFolderException>(() => taker.TakeAsync(CancellationToken.None));
        await Assert.ThrowsAsync<DataFolderException>(() => taker.ContinueAsync(CancellationToken.None));
        await Assert.ThrowsAsync<DataFolderException>(() => taker.FollowAsync(CancellationToken.None));
    });

    [Theory]
    [InlineData("another", 1, "belongs to node 1 of cluster 'simgraph'")]
    [InlineData("simgraph", 2, "belongs to node 1")]
    public void A_folder_of_another_cluster_or_node_is_refused(string clusterId, int node, string reason) => RunAlone(
        async (_, platform) =>
    {
        await (await OpenAsync(platform, "simgraph", 1)).DisposeAsync();
        DataFolderException refused = await Assert.ThrowsAsync<DataFolderException>(() => OpenAsync(platform, clusterId, node));
        Assert.Contains(reason, refused.Message, StringComparison.Ordinal);

        // The refusal has released the lock.
        await (await OpenAsync(platform, "simgraph", 1)).DisposeAsync();
    });

    private static void RunAlone(Func<Machine, IPlatform, Task> test)
    {
        RunResult result = Worlds.Run(1, async (world, _) =>
        {
            Machine machine = world.AddMachine("n1", new MachineOptions());
            await machine.Boot((platform, _) => test(machine, platform)).Exited;
        });
        Assert.Null(result.Violation);
    }

    private static Task<DataFolder> OpenAsync(IPlatform platform, string clusterId, int node) =>
        DataFolder.OpenAsync(platform, string.Empty, clusterId, node, CancellationToken.None);

    private static async Task<ReplicaNode> StartAsync(IPlatform platform, int port)
    {
        var address = new NetworkAddress("n1", port);
        var members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(new NodeId(1), address);
        ReplicaNode node = new ReplicaNode(platform, new ReplicaOptions { Self = new NodeId(1), Members = members }).TellToFound();
        await node.StartAsync(CancellationToken.None);
        return node;
    }

    private static GraphCommand Create() => new(new CreateNode(LabelSet.Of("L"), PropertyMap.Empty));

    // Until its folder is recorded, a member helps to elect a leader only if all voters agree.
    private static Task UntilRecordedAsync(SimulatedCluster cluster, int leader) =>
        cluster.UntilAsync(() => cluster.Nodes.Values.All(node =>
        node.Status.AppliedIndex == cluster.Nodes[leader].Status.CommitIndex
            && node.Status.Membership is { Cluster.IsKnown: true } membership
            && membership.Voters.All(static voter => voter.Incarnation != 0)));
}
