using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Stops.Components;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>A node acts on what it knows about its folder.</summary>
public sealed class KnownLossTests
{
    private const string Segment = "log/wal-0000000000000001.log";
    private static readonly CancellationToken None = CancellationToken.None;

    // A number ends in zeros, as a write does that has stopped halfway.
    private static readonly GraphCommand Command =
        new(new CreateNode(LabelSet.Of("written"), PropertyMap.Of(("number", PropertyValue.From(7L)))));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_node_remembers_that_its_folder_is_an_older_copy(bool copyHasOtherEntries) => SimulatedCluster.Run(3, async cluster =>
    {
        await WriteAsync(cluster, 1);
        await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
        int old = copyHasOtherEntries ? await cluster.LeaderAsync() : (await cluster.LeaderAsync() % 3) + 1;
        FolderCopy copy = copyHasOtherEntries ? await CopyWithOtherEntriesAsync(cluster, old) : cluster.Machines[old].Disk.Copy();
        int leader = await cluster.LeaderAsync();
        int away = 6 - leader - old;
        cluster.Machines[away].Crash();
        await WriteAsync(cluster, 2);

        // The leader dies in the moment in which the node notices its loss.
        cluster.World.Trace.Triggers.Listen("raft.loss-noticed", cluster.Machines[leader].Crash, [cluster.Machines[old]]);
        cluster.Machines[old].Crash();
        cluster.Machines[old].Disk.Restore(copy);
        cluster.Boot(old);
        await cluster.DelayAsync(4 * SimulatedCluster.ElectionTimeout);
        Assert.False(cluster.Machines[leader].IsOn);
        cluster.Machines[old].PowerLoss();
        cluster.Boot(old);
        cluster.Boot(away);
        await cluster.DelayAsync(20 * SimulatedCluster.ElectionTimeout);
        Assert.All([old, away], node => Assert.NotEqual(ConsensusRole.Leader, cluster.Nodes[node].Status.Role));

        cluster.Boot(leader);
        await cluster.UntilAsync(() => cluster.Nodes[old].Status.UncertainTerm == 0);
        cluster.Machines[leader].Crash();
        await cluster.UseAsync(static async (client, _) => Assert.Equal(3, await CountAsync(client)));
    }, static options => options with { ElectionTimeout = 2 * options.ElectionTimeout, ReconnectDelayMax = options.HeartbeatInterval },
    chancePoints: false);

    [Theory]
    [InlineData("log")]
    [InlineData("log/wal.mark")]
    [InlineData(Segment)]
    [InlineData("state")]
    public void A_deleted_file_ends_an_idle_node(string path) => RunAlone(async (disk, platform) =>
    {
        DiskException ended = await Assert.ThrowsAsync<DiskException>(() => ServeAsync(platform, accepted: 0, async (node, _) =>
        {
            Assert.True(disk.Delete(path));
            await node.Completion;
        }));

        Assert.StartsWith(path, ended.Path, StringComparison.Ordinal);
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_replaced_log_ends_the_node(bool isInPlace) => RunAlone((disk, platform) =>
        Assert.ThrowsAsync<DiskException>(() => ServeAsync(platform, accepted: 0, async (node, client) =>
        {
            (FolderCopy copy, byte[] bytes) = (disk.Copy("log"), disk.Peek(Segment)!);
            await client.WriteAsync(Command, None);
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(3), None);
            if (isInPlace)
            {
                await using IFile file = await platform.Disk.OpenAsync(Segment, FileOpenMode.Existing, None);
                await file.WriteDurablyAsync(0, bytes, None);
            }
            else
            {
                disk.Restore(copy);
            }

            while (!node.Completion.IsCompleted)
            {
                // The last write fails, because the node ends.
                _ = await Record.ExceptionAsync(() => client.WriteAsync(Command, None));
            }

            await node.Completion;
        })));

    [Fact]
    public void A_deleted_table_ends_the_node() => RunAlone(async (disk, platform) =>
    {
        DiskException ended = await Assert.ThrowsAsync<DiskException>(() => ServeAsync(platform, accepted: 0, async (node, client) =>
        {
            await WriteTableAsync(node, client);
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(3), None);
            Assert.True(disk.Delete(disk.Files().First(static file => file.EndsWith(".sst", StringComparison.Ordinal))));
            await node.Completion.WaitAsync(TimeSpan.FromMinutes(1), platform.Clock);
        }, flushEntries: 5));

        Assert.EndsWith(".sst", ended.Path, StringComparison.Ordinal);
    });

    [Fact]
    public void A_replaced_manifest_ends_the_node_and_loses_nothing() => RunAlone(async (disk, platform) =>
    {
        int written = 0;
        await Assert.ThrowsAsync<DiskException>(() => ServeAsync(platform, accepted: 0, async (node, client) =>
        {
            disk.Restore(disk.Copy("state"));
            written = await WriteTableAsync(node, client);
            await node.Completion.WaitAsync(TimeSpan.FromMinutes(1), platform.Clock);
        }, flushEntries: 5));

        Assert.Equal(written, await CountAsync(platform, accepted: 0));
    });

    [Theory]
    [InlineData("")]
    [InlineData("log")]
    public void A_sole_voter_keeps_its_writes_if_an_older_copy_replaces_its_files(string path) => RunAlone(async (disk, platform) =>
    {
        await Assert.ThrowsAsync<DiskException>(() => ServeAsync(platform, accepted: 0, async (node, client) =>
        {
            FolderCopy copy = disk.Copy(path);
            await client.WriteAsync(Command, None);
            disk.Restore(copy);
            await node.Completion;
        }));

        Assert.Equal(1, await CountAsync(platform, accepted: 0));
    });

    [Fact]
    public void A_sole_voter_that_cannot_save_its_state_remembers_the_loss() => RunAlone(async (disk, platform) =>
    {
        await Assert.ThrowsAsync<DiskException>(() => ServeAsync(platform, accepted: 0, async (node, client) =>
        {
            FolderCopy copy = disk.Copy();
            await WriteTableAsync(node, client);
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(3), None);
            disk.Restore(copy);
            await node.Completion;
        }, flushEntries: 5));

        await Assert.ThrowsAsync<TimeoutException>(() => CountAsync(platform, accepted: 0));
        Assert.Equal(0, await CountAsync(platform, accepted: 2));
        Assert.Equal(0, await CountAsync(platform, accepted: 0));
    });

    [Fact]
    public void A_voter_remembers_that_its_log_was_replaced() => SimulatedCluster.Run(3, async cluster =>
    {
        await WriteAsync(cluster, 1);
        int old = (await cluster.LeaderAsync() % 3) + 1;
        FolderCopy copy = cluster.Machines[old].Disk.Copy("log");
        await WriteAsync(cluster, 1);
        await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
        cluster.Machines[old].Disk.Restore(copy);
        await cluster.UntilAsync(() => cluster.Nodes[old].Completion.IsFaulted);
        await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
        cluster.Machines.Values.ToList().ForEach(static machine => machine.PowerLoss());
        cluster.Boot(old);
        await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);

        Assert.NotEqual(0UL, cluster.Nodes[old].Status.UncertainTerm);
    }, chancePoints: false);

    [Fact]
    public void A_sole_voter_without_its_identity_refuses_to_found_a_cluster() => SimulatedCluster.Run(1, async cluster =>
    {
        await WriteAsync(cluster, 1);
        cluster.Machines[1].Crash();
        Assert.True(cluster.Machines[1].Disk.Delete("identity"));
        cluster.Boot(1);

        await cluster.AdministerAsync(static async administrator => Assert.Contains(
            "'identity'",
            (await Assert.ThrowsAsync<RequestRefusedException>(() => administrator.FoundAsync(None))).Message, StringComparison.Ordinal));
    });

    [Theory]
    [InlineData("log")]
    [InlineData(Segment)]
    public void A_sole_voter_saves_its_state_without_its_log_and_may_continue_from_it(string path) => RunAlone(async (disk, platform) =>
    {
        await Assert.ThrowsAsync<DiskException>(() => ServeAsync(platform, accepted: 0, async (node, client) =>
        {
            await client.WriteAsync(Command, None);
            disk.Delete(path);
            await node.Completion;
        }));

        DataFolderException refused = await Assert.ThrowsAsync<DataFolderException>(() => CountAsync(platform, accepted: 0));

        Assert.Matches("--accept-cut-log 1.*Keep this folder", refused.Message);
        Assert.Equal(1, await CountAsync(platform, accepted: 1));
        Assert.Equal(1, await CountAsync(platform, accepted: 0));
    });

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    [InlineData(80)]
    public void A_sole_voter_refuses_a_damaged_write_that_was_complete(int distance) => RunAlone(async (disk, platform) =>
    {
        FolderCopy? beforeMark = null;
        await ServeAsync(platform, accepted: 0, async (_, client) =>
        {
            await client.WriteAsync(Command, None);
            await client.WriteAsync(Command, None);
            beforeMark = disk.Copy();
        });
        disk.Restore(beforeMark!);
        await using (IFile mark = await platform.Disk.OpenAsync("log/wal.mark", FileOpenMode.Existing, None))
        {
            // A power loss may drop the copy of the mark.
            await mark.SetLengthAsync(512, None);
        }

        disk.FlipBit(Segment, disk.Peek(Segment).AsSpan().LastIndexOfAnyExcept((byte)0) - distance, bit: 6);
        byte[] damaged = disk.Peek(Segment)!;

        LogCorruptException refused = await Assert.ThrowsAsync<LogCorruptException>(() => CountAsync(platform, accepted: 0));

        Assert.Contains("--accept-cut-log 1", refused.Message, StringComparison.Ordinal);
        Assert.Equal(damaged, disk.Peek(Segment));
        Assert.Equal(1, await CountAsync(platform, accepted: 1));
    });

    /// <summary>Copies the folder of a leader whose last entries reach nobody, and are replaced afterwards.</summary>
    private static async Task<FolderCopy> CopyWithOtherEntriesAsync(SimulatedCluster cluster, int former)
    {
        Machine machine = cluster.Machines[former];
        await cluster.UseAsync(
            async (client, _) =>
            {
                await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("other"), PropertyMap.Empty)), None);
                cluster.Machines.Values.Except([machine]).ToList().ForEach(peer => cluster.World.Network.Partition(machine, peer));
                for (int i = 0; i < 10; i++)
                {
                    await client.WriteAsync(Command, SimGraph.Replication.WriteAcknowledgement.Asynchronous, None);
                }
            });
        machine.Crash();
        FolderCopy copy = machine.Disk.Copy();
        await cluster.LeaderAsync([.. cluster.Machines.Keys.Except([former])]);
        cluster.World.Network.HealAll();
        cluster.Boot(former);
        await cluster.DelayAsync(4 * SimulatedCluster.ElectionTimeout);
        return copy;
    }

    private static Task WriteAsync(SimulatedCluster cluster, int count) => cluster.UseAsync(async (client, _) =>
    {
        for (int i = 0; i < count; i++)
        {
            await client.WriteAsync(Command, None);
        }
    });

    /// <summary>Writes until the state has a table, and returns the number of writes.</summary>
    private static async Task<int> WriteTableAsync(ReplicaNode node, GraphClient client)
    {
        int written = 0;
        for (; node.Status.Durable.Index == 0; written++)
        {
            await client.WriteAsync(Command, None);
        }

        return written;
    }

    private static async Task<long> CountAsync(GraphClient client) =>
        Assert.IsType<CountAnswer>(await client.ReadAsync(new CountNodes("written"), None)).Count;

    private static async Task<long> CountAsync(IPlatform platform, ulong accepted)
    {
        long count = 0;
        await ServeAsync(platform, accepted, async (_, client) => count = await CountAsync(client));
        return count;
    }

    private static async Task ServeAsync(
        IPlatform platform, ulong accepted, Func<ReplicaNode, GraphClient, Task> use, int flushEntries = 999)
    {
        ReplicaOptions options = ClusterAround.Options(1, 1) with { AcceptedCutTerm = accepted, FlushEntries = flushEntries };
        ReplicaNode node = new ReplicaNode(platform, options).TellToFound();
        var client = new GraphClient(platform, ClusterAround.Client(1));
        try
        {
            await node.StartAsync(None);
            await CountAsync(client);
            await use(node, client);
        }
        finally
        {
            await client.StopAsync();
            await node.StopAsync();
        }
    }

    private static void RunAlone(Func<SimulatedDisk, IPlatform, Task> test) => Assert.Null(Worlds.Run(1, async (world, _) =>
    {
        Machine machine = world.AddMachine("n1", new MachineOptions());
        await machine.Boot((platform, _) => test(machine.Disk, platform)).Exited;
    }, static options => options with { ChancePoints = false }).Violation);
}
