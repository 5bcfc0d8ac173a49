using System.Collections.Immutable;
using FsCheck.Xunit;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

public sealed class BackupRestoreTests
{
    private const string Node1 = "node-1";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Property(MaxTest = 25)]
    public async Task Each_index_from_the_base_to_the_end_is_restored_to_its_original_state(
        byte before, byte after, ushort fileBytes, ushort chunkBytes, ushort wanted)
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(
            before % 12, after % 30, 1 + (fileBytes % 2_000), 1 + (chunkBytes % 2_000));
        BackupManifest manifest = await sample.Files.LoadAsync(Cancellation);
        ulong index = manifest.Base.Index + ((ulong)wanted % (manifest.End.Index - manifest.Base.Index + 1));
        var platform = new StoragePlatform(new MemoryDisk());
        RestoreSummary restored = await BackupRestore.RestoreAsync(
            platform, sample.Disk, SampleBackup.Folder, Options(index), Cancellation);
        Assert.Equal(index, restored.Position.Index);
        Assert.Equal(index == 0 ? 0 : sample.DigestAt(index), restored.Digest);
    }

    [Fact]
    public async Task A_restored_node_starts_at_the_requested_entry_followed_by_the_new_membership()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 12);
        var platform = new StoragePlatform(new MemoryDisk());
        RestoreOptions options = Options(index: 13) with
        {
            Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty
                .Add(new NodeId(1), new NetworkAddress("a", 1)).Add(new NodeId(4), new NetworkAddress("b", 2)),
        };
        await BackupRestore.RestoreAsync(platform, sample.Disk, SampleBackup.Folder, options, Cancellation);
        foreach (string node in (string[])[Node1, "node-4"])
        {
            var scope = new TaskScope(platform.Tasks, "test");
            WriteAheadLog log = await WriteAheadLog.OpenAsync(
                platform, scope, new WriteAheadLogOptions { Directory = $"{node}/log" }, Cancellation);
            ReplicatedStateMachine machine = await OpenAsync(platform, scope, node);
            var recovery = ReplicaRecovery.Combine(log.Recovered, machine.Applied, machine.Membership);
            Assert.False(recovery.LogMustStartAtState);
            Assert.Equal(new LogPosition(13, 4), recovery.State.Applied);
            Assert.Equal(recovery.State.Applied, recovery.State.Start);
            Assert.Equal(new HardState(5, null), recovery.State.Hard);
            LogEntry entry = Assert.Single(recovery.State.Entries);
            Assert.Equal((14UL, 5UL, LogEntryKind.Membership), (entry.Index, entry.Term, entry.Kind));
            Assert.Equal(options.Members.Keys, Membership.Decode(entry.Payload.Span).Voters.Select(static voter => voter.Id));
            await machine.StopAsync();
            await log.StopAsync();
            await scope.StopAsync();
        }
    }

    [Fact]
    public async Task A_write_in_the_backup_is_not_applied_again_and_a_later_one_is_applied_once()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 12);
        var platform = new StoragePlatform(new MemoryDisk());
        await BackupRestore.RestoreAsync(platform, sample.Disk, SampleBackup.Folder, Options(index: 13), Cancellation);
        var scope = new TaskScope(platform.Tasks, "test");
        ReplicatedStateMachine machine = await OpenAsync(platform, scope, Node1);
        UInt128 graph = machine.Graph.Digest;
        Assert.Equal(sample.Results[13], (await machine.ApplyAsync(sample.Write(14, 6, request: 13), Cancellation)).ToArray());
        Assert.Equal(graph, machine.Graph.Digest);

        // The restored cluster has none of the old cluster's writes after entry 13.
        byte[] again = (await machine.ApplyAsync(sample.Write(15, 6, request: 17), Cancellation)).ToArray();
        Assert.NotEqual(graph, machine.Graph.Digest);
        graph = machine.Graph.Digest;
        Assert.Equal(again, (await machine.ApplyAsync(sample.Write(16, 6, request: 17), Cancellation)).ToArray());
        Assert.Equal(graph, machine.Graph.Digest);
        await machine.StopAsync();
        await scope.StopAsync();
    }

    [Fact]
    public async Task An_index_outside_the_backup_is_refused_with_the_available_range()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 4);
        foreach (ulong index in (ulong[])[5, 11, 0, ulong.MaxValue])
        {
            await AssertRefusedAsync("from 6 to 10", sample, Options(index));
        }
    }

    [Fact]
    public async Task The_name_of_the_old_cluster_is_refused()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 4);
        await AssertRefusedAsync("another name", sample, Options(index: 8) with { ClusterId = SampleBackup.ClusterId });
    }

    [Theory]
    [InlineData("node-1/anything")]
    [InlineData("node-1/log/wal-0000000000000001.log")]
    [InlineData("node-1/state/MANIFEST")]
    public async Task A_folder_that_is_not_empty_is_refused_and_left_alone(string path)
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 4);
        MemoryDisk disk = MemoryDisk.Holding(path, [1]);
        BackupException refused = await Assert.ThrowsAsync<BackupException>(
            () =>
                BackupRestore.RestoreAsync(new StoragePlatform(disk), sample.Disk, SampleBackup.Folder, Options(index: 8), Cancellation));
        Assert.Contains("not empty", refused.Message, StringComparison.Ordinal);
        Assert.Equal([path], disk.Paths);
    }

    [Fact]
    public async Task An_incomplete_backup_is_recognised()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 4);
        sample.Disk.Remove($"{SampleBackup.Folder}/backup.manifest");
        await AssertRefusedAsync("incomplete backup", sample, Options(index: 8));
        await AssertRefusedAsync("no backup", sample, Options(index: 8), folder: "elsewhere");
    }

    [Fact]
    public async Task Damage_after_the_requested_entry_does_not_matter_and_damage_before_it_does()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 20, fileBytesMax: 1_000_000);
        string path = sample.Files.EntriesPath(7);
        byte[] damaged = sample.Disk.Get(path);
        damaged[^1] ^= 1;
        sample.Disk.Put(path, damaged);
        RestoreSummary restored = await BackupRestore.RestoreAsync(
            new StoragePlatform(new MemoryDisk()), sample.Disk, SampleBackup.Folder, Options(index: 25), Cancellation);
        Assert.Equal(sample.DigestAt(25), restored.Digest);
        await AssertRefusedAsync(path, sample, Options(index: 26));
    }

    [Fact]
    public async Task A_node_does_not_start_on_a_partial_restore_or_under_another_cluster_name()
    {
        using SampleBackup sample = await SampleBackup.CreateAsync(before: 6, after: 8);
        int failed = 0;
        long calls = await CountCallsAsync(sample);

        // The last call flushes the name of the mark, when the restore is no longer partial.
        for (long at = 1; at < calls; at += 5)
        {
            var disk = new MemoryDisk { FailAt = at };
            Exception? failure = await Record.ExceptionAsync(
                () => BackupRestore.RestoreAsync(new StoragePlatform(disk), sample.Disk, SampleBackup.Folder, Options(8), Cancellation));
            MemoryDisk left = disk.LosePower(static () => true);
            if (failure is null)
            {
                // The failed call was not essential.
                await RestoreMark.CheckAsync(left, Node1, "new", Cancellation);
                continue;
            }

            failed++;
            if (left.Paths.Count > 0 && left.Paths.All(static path => path != "node-1/restored"))
            {
                // Only the lock and the mark's temporary file may exist, and no state or log files.
                Assert.All(
                    left.Paths, static path =>
                        Assert.True(path == "node-1/lock" || path.StartsWith("node-1/restored", StringComparison.Ordinal), path));
            }
            else if (left.Paths.Count > 0)
            {
                await Assert.ThrowsAsync<RecoveryException>(() => RestoreMark.CheckAsync(left, Node1, "new", Cancellation));
            }
        }

        Assert.True(failed > calls / 10, "most failures of the disk matter");
        var complete = new MemoryDisk();
        await BackupRestore.RestoreAsync(new StoragePlatform(complete), sample.Disk, SampleBackup.Folder, Options(8), Cancellation);
        await RestoreMark.CheckAsync(complete, Node1, "new", Cancellation);
        await Assert.ThrowsAsync<RecoveryException>(() => RestoreMark.CheckAsync(complete, Node1, SampleBackup.ClusterId, Cancellation));
    }

    private static RestoreOptions Options(ulong index) => new()
    {
        ClusterId = "new",
        Members = ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty.Add(new NodeId(1), new NetworkAddress("localhost", 9101)),
        Index = index,
        State = new StateMachineOptions { SessionsMax = 3 },
    };

    private static async Task<long> CountCallsAsync(SampleBackup sample)
    {
        var disk = new MemoryDisk();
        await BackupRestore.RestoreAsync(new StoragePlatform(disk), sample.Disk, SampleBackup.Folder, Options(8), Cancellation);
        return disk.Calls;
    }

    private static async Task<ReplicatedStateMachine> OpenAsync(
        StoragePlatform platform, TaskScope scope, string node) => await ReplicatedStateMachine.OpenAsync(
        platform, scope, new StateMachineOptions { SessionsMax = 3, Tree = new LsmOptions { Folder = $"{node}/state" } }, Cancellation);

    private static async Task AssertRefusedAsync(
        string why, SampleBackup sample, RestoreOptions options, string folder = SampleBackup.Folder)
    {
        BackupException refused = await Assert.ThrowsAnyAsync<BackupException>(
            () => BackupRestore.RestoreAsync(new StoragePlatform(new MemoryDisk()), sample.Disk, folder, options, Cancellation));
        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
    }
}
