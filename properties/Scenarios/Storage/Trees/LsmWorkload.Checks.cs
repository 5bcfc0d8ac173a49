using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

internal sealed partial class LsmWorkload
{
    // After a full compaction, one level holds everything and, unless a snapshot is open, no obsolete entry remains.
    private void CheckCompacted(LsmTree tree, LsmRange range, ulong last)
    {
        if (tree.DurableSequence < last)
        {
            throw new StorageViolationException(
                "lsm.compaction-left-behind", $"a compaction returned, but only {tree.DurableSequence} of {last} is durable");
        }

        LsmStatistics statistics = tree.Statistics;
        long entries = statistics.Levels.Sum(static level => level.Entries);
        int pairs = _expectation.Last.Content.Pairs.Count;
        if (range.Equals(LsmRange.All)
            && (statistics.Levels.Count(static level => level.Tables > 0) > 1 || (!_readers!.HoldSnapshots && entries > pairs)))
        {
            throw new StorageViolationException(
                "lsm.not-compacted", $"after compacting, {pairs} keys exist, but the levels hold {string.Join(", ", statistics.Levels)}");
        }
    }

    private async Task CheckRefusesAsync(LsmTree tree, CancellationToken stop)
    {
        TreeContent.Fill(_batch, [new BatchEntry(PlannedChangeKind.Put, 1, 0, 8)], ulong.MaxValue);
        try
        {
            await tree.ApplyAsync(_batch, _expectation.Last.Sequence + 1, stop);
        }
        catch (LsmFailedException)
        {
            // Reads must still work.
            await _readers!.TryAsync(() => TreeInspector.CheckAsync(tree, _shown ?? _expectation.Last.Content, null, stop));
            return;
        }

        throw new StorageViolationException("lsm.accepts-after-failure", "the tree failed, and then accepted a batch");
    }

    private static void CheckReleased(LsmTree tree)
    {
        if (tree.Unreleased is not (0, 0) and (int snapshots, int tables))
        {
            throw new StorageViolationException(
                "lsm.not-released", $"all readers have ended, but {snapshots} snapshots and {tables} tables are still held");
        }
    }

    private async Task CheckStoppedAsync(LsmTree tree)
    {
        try
        {
            await tree.GetAsync(TreeKeys.BytesOf("a"), null, Uninterrupted.Token);
        }
        catch (LsmClosedException)
        {
            await _readers!.CheckClosedAsync();
            return;
        }

        throw new StorageViolationException("lsm.answers-after-stop", "a stopped tree answered a read");
    }

    private static void CheckStall(LsmTree tree, LsmStalledException exception)
    {
        if (tree.Statistics.FailedAttempts == 0 || exception.Message.Contains("damaged", StringComparison.Ordinal))
        {
            throw new StorageViolationException(
                "lsm.stalled-without-cause", $"no disk failure explains the stall: {exception.Message}");
        }
    }
}
