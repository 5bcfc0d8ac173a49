using SimGraph.Coyote.Platform;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;
using SimGraph.Storage.Lsm.Compaction;
using SimGraph.Storage.Lsm.Tree;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What the writers of files share with readers and maintenance tasks.</summary>
public sealed class StorageRaces
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void AuditFolder_is_read_while_files_come_and_go() => Race.Explore([typeof(AuditFolder)], async () =>
    {
        var folder = new AuditFolder(new CoyoteDisk(), "audit", isLive: true);
        Task changes = Task.Run(() =>
        {
            folder.Recovered(last: 0, DateTimeOffset.UnixEpoch);
            folder.Put(new AuditFile(1, Compressed: false, 0));
            folder.Advance(first: 1, bytes: 1, last: 1, DateTimeOffset.UnixEpoch);
            folder.Replace(new AuditFile(1, Compressed: true, 1));
            folder.Remove(first: 1);
            folder.TryBeginAt(AuditAnchor.Genesis with { Sequence = 2 });
        });
        await Race.RepeatDuringAsync(
            changes,
            () => Assert.InRange(folder.List().Length, 0, 1),
            () => Assert.InRange(folder.FirstOfFileWith(1), 1ul, folder.Anchor.Sequence),
            () => Assert.True(folder.LastSequence == 0 || folder.LastTime is not null),
            () => Assert.True(folder.OpenNextAsync(from: 2, None).IsCompletedSuccessfully),
            () =>
            {
                folder.BeginScan();
                folder.EndScan();
            });
        Assert.Empty(folder.List());
    });

    [Fact]
    public void TreeCounters_count_each_stall() => Race.Explore([typeof(TreeCounters)], async () =>
    {
        var counters = new TreeCounters();
        void Stall() => counters.AddStall(TimeSpan.FromSeconds(1));
        await Race.RunAsync(Stall, Stall, () =>
        {
            LsmStalls stalls = counters.Stalls();
            Assert.Equal(TimeSpan.FromSeconds(stalls.Count), stalls.Total);
        });
        Assert.Equal(2, counters.Stalls().Count);
    });

    [Fact]
    public void TreeCore_is_read_during_a_flush_and_a_compaction() =>
        Race.Explore([typeof(TreeCore), typeof(CompactionWorker)], async () =>
        {
            var node = new NodeFixture();
            LsmTree tree = await LsmTree.OpenAsync(node.Platform, node.Scope, new LsmOptions(), None);
            Task writer = Task.Run(async () =>
            {
                var batch = new WriteBatch();
                batch.Put("key"u8, "value"u8);
                await tree.ApplyAsync(batch, 1, None);
                Assert.InRange(tree.Unreleased.Snapshots, 0, 1);
                await tree.CompactAsync(LsmRange.All, None);
            });
            while (!writer.IsCompleted)
            {
                using LsmSnapshot snapshot = tree.TakeSnapshot();
                await using LsmCursor cursor = tree.OpenCursor(LsmRange.All, snapshot);
                Assert.InRange(tree.Statistics.ImmutableMemtables, 0, 1);
            }

            await writer;
            Assert.Equal(0, tree.Unreleased.Snapshots);
            await tree.StopAsync();
            await node.StopAsync();
        });

    [Fact]
    public void TreeCore_shows_a_spilled_batch_together_with_its_sequence() => Race.Explore([typeof(TreeCore)], async () =>
    {
        var node = new NodeFixture();
        LsmTree tree = await LsmTree.OpenAsync(node.Platform, node.Scope, new LsmOptions(), None);
        Task writer = Task.Run(async () =>
        {
            SpillingBatch batch = tree.CreateSpillingBatch(partBytes: 1);
            batch.Begin(1);
            batch.Changes.Put("key"u8, "value"u8);
            await batch.ApplyAsync(None);
        });
        for (bool isApplied = false; !isApplied;)
        {
            isApplied = writer.IsCompleted;
            using LsmSnapshot snapshot = tree.TakeSnapshot();
            await using LsmCursor cursor = tree.OpenCursor(LsmRange.All, snapshot);
            await cursor.MoveToFirstAsync(None);
            Assert.Equal(snapshot.Sequence == 1, cursor.IsValid);
            Assert.True(!isApplied || snapshot.Sequence == 1);
        }

        await writer;
        await tree.StopAsync();
        await node.StopAsync();
    });

    [Fact]
    public void AppendQueue_ends_each_append() => Race.Explore([typeof(AppendQueue), typeof(LogShape)], async () =>
    {
        var shape = new LogShape(default, []);
        var queue = new AppendQueue(new WriteAheadLogOptions { QueueLengthMax = 1 }, shape);
        using var cancellation = new CancellationTokenSource();
        Task caller = Task.Run(async () =>
        {
            Task<ulong> first = queue.PostAsync(new PendingAppend(Entry(1)), None);
            Task second = queue.PostAsync(new PendingAppend(Entry(2)), cancellation.Token);
            cancellation.Cancel();
            queue.Close();
            Assert.Equal(1ul, await first);
            Assert.Equal(await Race.CompletesAsync(second) ? 2ul : 1, shape.Last);
        });
        Task flusher = Task.Run(async () =>
        {
            for (List<PendingAppend> taken = []; await queue.TakeAsync(taken, countMax: 1); taken.Clear())
            {
                taken[0].Succeed();
            }

            queue.Poison(new IOException());
        });
        await Race.RepeatDuringAsync(flusher, () => Assert.InRange(queue.Count, 0, 2));
        await caller;
    });

    [Fact]
    public void ChangeSignal_wakes_every_waiter() => Race.Explore([typeof(ChangeSignal)], async () =>
    {
        var signal = new ChangeSignal();
        async Task WaitAsync()
        {
            await signal.WaitBeyondAsync(0, None);
            Assert.NotEqual(0, signal.Count);
        }

        await Race.RunTasksAsync(WaitAsync, WaitAsync, () => Race.RunAsync(signal.Raise, signal.Raise));
        Assert.Equal(2, signal.Count);
    });
}
