using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Taking;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

/// <summary>A backup is continued only from its own cluster, even if another cluster has the same name, indexes and terms.</summary>
public sealed class BackupIdentityTests
{
    private const string Folder = "backup";
    private const int Writes = 4;

    private static CancellationToken None => CancellationToken.None;

    public static MatrixTheoryData<int, bool, bool> OtherClusters => new([Writes - 2, Writes, Writes + 3], [false, true], [false, true]);

    // A restored cluster gets its UID after its first entry, like a cluster created by commit b7829e1, so only the states can be compared.
    [Theory]
    [MemberData(nameof(OtherClusters))]
    public void Another_cluster_with_the_same_name_is_refused_and_the_backup_is_unchanged(int writes, bool isOld, bool isRestored) =>
        Run(isRestored, async lab =>
        {
            await lab.RunClusterAsync("first", Writes, () => lab.Taker.TakeAsync(None));
            BackupManifest before = isOld ? await lab.RemoveUidAsync() : await lab.Files.LoadAsync(None);
            await lab.RunClusterAsync("second", writes, async () =>
            {
                BackupException refused = await Assert.ThrowsAsync<BackupException>(() => lab.Taker.ContinueAsync(None));
                Assert.Contains("another cluster", refused.Message, StringComparison.Ordinal);
            });
            Assert.Equal(before.Encode(), (await lab.Files.LoadAsync(None)).Encode());
            Assert.Equal(before.Summarize(), await lab.VerifyAsync());
        });

    [Theory]
    [InlineData(false, 0)]
    [InlineData(false, 3)]
    [InlineData(true, 0)]
    [InlineData(true, 3)]
    public void A_backup_without_a_uid_is_continued_from_its_own_cluster_and_records_the_uid(bool isRestored, int writes) =>
        Run(isRestored, async lab =>
        {
            await lab.RunClusterAsync("first", Writes, async () =>
            {
                BackupSummary taken = await lab.Taker.TakeAsync(None);
                ulong uid = lab.Node.Status.Membership!.Cluster.Value;
                Assert.Equal(uid, (await lab.Files.LoadAsync(None)).ClusterUid);
                await lab.RemoveUidAsync();
                await lab.WriteAsync(writes);
                BackupSummary continued = await lab.Taker.ContinueAsync(None);
                Assert.Equal((taken.Base, lab.Node.Status.Last), (continued.Base, continued.End));
                Assert.Equal(uid, (await lab.Files.LoadAsync(None)).ClusterUid);
            });
            Assert.Empty(await lab.Platform.Disk.ListAsync(lab.Files.TrialPath, None));
            await lab.VerifyAsync();
        });

    [Fact]
    public void A_following_backup_fails_when_the_cluster_is_recreated() => Run(isRestored: false, async lab =>
    {
        Task following = Task.CompletedTask;
        await lab.RunClusterAsync("first", Writes, async () =>
        {
            await lab.Taker.TakeAsync(None);
            following = lab.Taker.FollowAsync(None);
            await lab.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(3), None);
            Assert.False(following.IsCompleted);
        });
        await lab.RunClusterAsync("second", Writes + 3, () => Assert.ThrowsAsync<BackupException>(() => following));
        await lab.VerifyAsync();
    });

    [Theory]
    [InlineData(Writes)]
    [InlineData(Writes + 3)]
    public void A_backup_that_was_continued_from_another_cluster_does_not_verify(int writes) => Run(isRestored: false, async lab =>
    {
        await lab.RunClusterAsync("first", Writes, () => lab.Taker.TakeAsync(None));
        BackupManifest manifest = await lab.RemoveUidAsync();
        await lab.RunClusterAsync("second", writes, async () =>
        {
            // Older releases continued a backup this way, without checking the cluster.
            await using var archive = new EntryArchive(lab.Files, manifest, long.MaxValue);
            await using BackupSource source = await BackupSource.ConnectAsync(lab.Platform, Lab.Options, ClusterAround.AddressOf(1), None);
            EntriesAnswer answer = await source.ReadEntriesAsync(manifest.End, None);
            await archive.AddAsync(answer, None);
            await lab.Files.PublishAsync(await archive.FlushAsync(None), None);
        });
        BackupException refused = await Assert.ThrowsAsync<BackupException>(lab.VerifyAsync);
        Assert.Contains("another cluster", refused.Message, StringComparison.Ordinal);
    });

    [Fact]
    public void A_member_that_has_applied_nothing_is_not_backed_up() => Run(isRestored: false, async lab =>
    {
        var node = new ReplicaNode(lab.Platform, ClusterAround.Options(1, founders: 3)).TellToFound();
        await node.StartAsync(None);
        var taker = new BackupTaker(lab.Platform, Lab.Options with { AllowsStale = true });
        BackupException refused = await Assert.ThrowsAsync<BackupException>(() => taker.TakeAsync(None));
        Assert.Contains("applied nothing", refused.Message, StringComparison.Ordinal);
        await node.StopAsync();
    });

    private static void Run(bool isRestored, Func<Lab, Task> test) => Assert.Null(Worlds.Run(
        1,
        async (world, _) => await world.AddMachine("n1", new()).Boot((platform, _) => test(new Lab(platform, isRestored))).Exited,
        static options => options with { ChancePoints = false }).Violation);

    /// <summary>Runs single-node clusters one after another at the same address, with a backup on the same machine.</summary>
    private sealed class Lab(IPlatform platform, bool isRestored)
    {
        public static BackupOptions Options => new() { Addresses = [ClusterAround.AddressOf(1)], Folder = Folder };

        public IPlatform Platform => platform;

        public ReplicaNode Node { get; private set; } = null!;

        public BackupTaker Taker => new(platform, Options);

        public BackupFolder Files => new(platform.Disk, Folder);

        public async Task RunClusterAsync(string folder, int writes, Func<Task> use)
        {
            ReplicaOptions options = ClusterAround.Options(1, 1);
            if (isRestored)
            {
                await WriteEmptyBackupAsync();
                var restore = new RestoreOptions { ClusterId = options.ClusterId, Members = options.Members, Folder = folder };
                await BackupRestore.RestoreAsync(platform, platform.Disk, "empty", restore, None);
            }

            Node = new ReplicaNode(platform, options with
            {
                LogDirectory = $"{folder}/node-1/log",
                State = new StateMachineOptions { Tree = new LsmOptions { Folder = $"{folder}/node-1/state" } },
            }).TellToFound();
            await Node.StartAsync(None);
            await platform.Clock.DelayAsync(options.ElectionTimeout * 4, None);
            Assert.True(Node.Status.Membership!.Cluster.IsKnown);
            Assert.Equal(!isRestored, Node.Status.Membership.Cluster.IsOriginal);
            await WriteAsync(writes);
            await use();
            await Node.StopAsync();
        }

        public async Task WriteAsync(int count)
        {
            var client = new GraphClient(platform, ClusterAround.Client(1));
            for (int i = 0; i < count; i++)
            {
                await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("item"), PropertyMap.Empty)), None);
            }

            await client.StopAsync();
        }

        public async Task<BackupManifest> RemoveUidAsync()
        {
            BackupManifest manifest = await Files.LoadAsync(None) with { ClusterUid = 0 };
            await Files.PublishAsync(manifest, None);
            return manifest;
        }

        public Task<BackupSummary> VerifyAsync() =>
            BackupVerification.VerifyRestoreAsync(platform, platform.Disk, Folder, new StateMachineOptions(), None);

        private async Task WriteEmptyBackupAsync()
        {
            var files = new BackupFolder(platform.Disk, "empty");
            await platform.Disk.CreateDirectoryAsync("empty", None);
            await using BackupFileWriter writer = await BackupFileWriter.CreateAsync(
                files, files.BasePath(0), new BackupFileHeader(BackupFileKind.Base, 1, default), None);
            await writer.FlushAsync(None);
            await files.PublishAsync(new BackupManifest(1, "old", default, 0, new(writer.Length, writer.Hash), 0, []), None);
        }
    }
}
