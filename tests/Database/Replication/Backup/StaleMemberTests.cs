using System.Collections.Immutable;
using SimGraph.Properties;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication.Backup;

/// <summary>The first member is cut off from its peers, but still serves backups, while the majority commits more writes.</summary>
public sealed class StaleMemberTests
{
    private const string Folder = "backup";
    private const int Writes = 30;
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void A_new_backup_has_the_writes_of_the_majority() => Run(flushEntries: 1_000, async (_, taker, isolate) =>
    {
        await isolate();
        Assert.InRange((await taker.TakeAsync(None)).End.Index, (ulong)Writes, ulong.MaxValue);
    });

    [Fact]
    public void A_continued_backup_has_the_writes_of_the_majority() => Run(flushEntries: 1_000, async (_, taker, isolate) =>
    {
        await taker.TakeAsync(None);
        await isolate();
        Assert.InRange((await taker.ContinueAsync(None)).End.Index, (ulong)Writes, ulong.MaxValue);
    });

    [Fact]
    public void A_backup_from_that_member_alone_fails_unless_it_may_be_stale() => Run(flushEntries: 1_000, async (harness, _, isolate) =>
    {
        await isolate();
        var options = new BackupOptions { Addresses = [new FixedCluster(3, 1_000).Client().Addresses[0]], ClusterId = FixedCluster.Id };
        var (current, stale) = (new BackupTaker(harness, options), new BackupTaker(harness, options with { AllowsStale = true }));

        BackupException refused = await Assert.ThrowsAsync<BackupException>(() => current.TakeAsync(None));
        Assert.Contains("may lack acknowledged writes", refused.Message, StringComparison.Ordinal);
        Assert.InRange((await stale.TakeAsync(None)).End.Index, 1ul, Writes - 1ul);
        await Assert.ThrowsAsync<BackupException>(() => current.ContinueAsync(None));
        await stale.ContinueAsync(None);
    });

    [Fact]
    public void A_following_backup_leaves_the_member() => FollowAndIsolate(idleSeconds: 1);

    [Fact]
    public void A_following_backup_leaves_the_member_after_a_quiet_time() => FollowAndIsolate(idleSeconds: 30);

    [Fact]
    public void The_member_does_not_hide_a_gap() => Run(flushEntries: 5, async (harness, taker, isolate) =>
    {
        await taker.TakeAsync(None);

        // By then, no member keeps its log for the backup.
        await harness.Clock.DelayAsync(TimeSpan.FromMinutes(1), None);
        await isolate();
        await Assert.ThrowsAsync<BackupGapException>(() => taker.ContinueAsync(None));
    });

    [Fact]
    public void Unavailable_members_do_not_hide_a_gap_and_are_named() => Run(flushEntries: 5, async (harness, taker, isolate) =>
    {
        await taker.TakeAsync(None);
        await harness.Clock.DelayAsync(TimeSpan.FromMinutes(1), None);
        await isolate();
        ImmutableArray<NetworkAddress> members = new FixedCluster(3, 5).Client().Addresses;
        var options = new BackupOptions
        {
            Addresses = [.. members, .. members.Select(static member => member with { Port = member.Port + 1 })],
            ClusterId = FixedCluster.Id,
            Folder = Folder,
            AttemptsMax = 2,
        };

        BackupGapException gap = await Assert.ThrowsAsync<BackupGapException>(() => new BackupTaker(harness, options).ContinueAsync(None));
        Assert.Equal([members[0], .. options.Addresses[members.Length..]], gap.Unavailable.ToList());
    });

    [Fact]
    public void A_member_with_another_state_at_the_end_of_the_backup_is_refused() => Run(flushEntries: 1_000, async (harness, taker, _) =>
    {
        await taker.TakeAsync(None);
        var folder = new BackupFolder(harness.Disk, Folder);
        await folder.PublishAsync(await folder.LoadAsync(None) with { EndDigest = 1 }, None);

        BackupException refused = await Assert.ThrowsAsync<BackupException>(() => taker.ContinueAsync(None));
        Assert.Contains("another state", refused.Message, StringComparison.Ordinal);
    });

    [Fact]
    public void A_member_that_had_another_state_at_the_end_of_the_backup_is_refused_after_further_writes() =>
        Run(flushEntries: 1_000, async (harness, taker, isolateAndWrite) =>
        {
            BackupSummary taken = await taker.TakeAsync(None);
            var folder = new BackupFolder(harness.Disk, Folder);
            await folder.PublishAsync(await folder.LoadAsync(None) with { EndDigest = 1 }, None);
            await isolateAndWrite();

            BackupException refused = await Assert.ThrowsAsync<BackupException>(() => taker.ContinueAsync(None));

            Assert.Contains("another state", refused.Message, StringComparison.Ordinal);
            Assert.Equal(taken.End, (await folder.LoadAsync(None)).End);
        });

    [Theory]
    [InlineData("base-", true)]
    [InlineData("base-", false)]
    [InlineData("entries-", true)]
    [InlineData("entries-", false)]
    public void A_backup_with_a_missing_or_damaged_file_is_not_continued(string prefix, bool isMissing) =>
        Run(flushEntries: 1_000, async (harness, taker, isolateAndWrite) =>
        {
            await taker.TakeAsync(None);
            await isolateAndWrite();
            await taker.ContinueAsync(None);
            string path = await FindFileAsync(harness, prefix);
            await using (IFile file = await harness.Disk.OpenAsync(path, FileOpenMode.Existing, None))
            {
                await (isMissing ? harness.Disk.DeleteAsync(path, None) : file.WriteAsync(file.Length - 6, "damage"u8.ToArray(), None));
            }

            BackupCorruptException refused = await Assert.ThrowsAsync<BackupCorruptException>(() => taker.ContinueAsync(None));
            Assert.Contains(path, refused.Message, StringComparison.Ordinal);
        });

    [Fact]
    public void A_following_backup_ends_if_it_loses_a_file() => Run(flushEntries: 1_000, async (harness, taker, isolateAndWrite) =>
    {
        await taker.TakeAsync(None);
        Exception? end = null;
        await using (var scope = new TaskScope(harness.Tasks, "backup"))
        {
            scope.Run("follow", async stop => end = await Record.ExceptionAsync(() => taker.FollowAsync(stop)));
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), None);
            await harness.Disk.DeleteAsync(await FindFileAsync(harness, "base-"), None);
            await isolateAndWrite();
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(30), None);
        }

        Assert.IsType<BackupCorruptException>(end);
    });

    private static async Task<string> FindFileAsync(IPlatform harness, string prefix) => DiskPath.Join(
        Folder, (await harness.Disk.ListAsync(Folder, None)).First(name => name.StartsWith(prefix, StringComparison.Ordinal)));

    private static void FollowAndIsolate(int idleSeconds) => Run(flushEntries: 1_000, async (harness, taker, isolate) =>
    {
        await taker.TakeAsync(None);
        await using (var scope = new TaskScope(harness.Tasks, "backup"))
        {
            scope.Run("follow", taker.FollowAsync);
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(idleSeconds), None);
            await isolate();
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(30), None);
        }

        Assert.InRange((await BackupVerification.DescribeAsync(harness.Disk, Folder, None)).End.Index, (ulong)Writes, ulong.MaxValue);
    });

    private static void Run(int flushEntries, Func<IPlatform, BackupTaker, Func<Task>, Task> test) => Assert.Null(Worlds.Run(
        1,
        async (world, harness) =>
        {
            var cluster = new FixedCluster(3, flushEntries);
            Machine[] members = [.. cluster.Hosts.Select(host => world.AddMachine(host, new MachineOptions()))];
            foreach (Machine member in members)
            {
                member.Boot((platform, stop) =>
                    ServeAsync(new ReplicaNode(platform, cluster.Member(member.Name)).TellToFound(CancellationToken.None), stop));
            }

            await WriteAsync(harness, cluster.Client(), 1);
            var options = new BackupOptions { Addresses = cluster.Client().Addresses, ClusterId = FixedCluster.Id, Folder = Folder };
            await test(harness, new BackupTaker(harness, options), () =>
            {
                world.Network.Partition(members[0], members[1], PartitionDirection.Both);
                world.Network.Partition(members[0], members[2], PartitionDirection.Both);
                return WriteAsync(harness, cluster.Client() with { OperationLimit = TimeSpan.FromMinutes(1) }, Writes);
            });
            foreach (Machine member in members)
            {
                await member.StopAsync(TimeSpan.FromMinutes(1));
            }
        }).Violation);

    private static async Task ServeAsync(ReplicaNode node, CancellationToken stop)
    {
        await node.StartAsync(stop);
        await HostedPrograms.UntilEitherAsync(node.Completion, stop);
        await node.StopAsync();
    }

    private static async Task WriteAsync(IPlatform harness, ClientOptions options, int count)
    {
        var client = new GraphClient(harness, options);
        for (int written = 0; written < count; written++)
        {
            await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("item"), PropertyMap.Empty)), None);
        }

        await client.StopAsync();

        // The followers learn the commit index with the next heartbeat.
        await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), None);
    }
}
