// Leveled compaction, as in LevelDB. The level that exceeds its size limit by the largest factor goes first; level 0 is measured in
// flushes, because every read checks one table per flush. From level 0, the oldest table is compacted together with all tables that overlap
// it directly or transitively. From other levels one table is compacted at a time, in round-robin key order. Does no I/O.

using SimGraph.Storage.Lsm.Tables;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Compaction;

internal static class CompactionPicker
{
    /// <summary>Returns the most urgent compaction, or null if none is needed.</summary>
    public static CompactionPlan? PickNeeded(TreeVersion version, LsmOptions options, Func<int, ReadOnlyMemory<byte>> pointerOf)
    {
        int best = -1;
        double bestScore = 1;
        for (int level = 0; level < version.Levels.Length - 1; level++)
        {
            double score = ScoreOf(version, options, level);
            if (score >= bestScore && (best < 0 || score > bestScore))
            {
                best = level;
                bestScore = score;
            }
        }

        if (best < 0)
        {
            return null;
        }

        LsmTable[] tables = version.Levels[best];
        return best == 0
            ? PlanOf(version, 0, 1, ConnectedToOldest(tables))
            : PlanOf(version, best, best + 1, [NextOf(tables, pointerOf(best))]);
    }

    /// <summary>A level needs compaction when its score reaches 1.</summary>
    public static double ScoreOf(TreeVersion version, LsmOptions options, int level) => level == 0
        ? (double)version.CountFlushes() / options.LevelZeroCompactionTables
        : version.BytesOf(level) / options.BytesMaxOf(level);

    /// <summary>
    /// Returns the next step of compacting a range into one level and purging its deletes and old versions; null when no step remains.
    /// </summary>
    /// <param name="version">The current version.</param>
    /// <param name="range">The keys to compact.</param>
    /// <param name="firstLevel">The first level that is not yet done; advanced by this call.</param>
    public static CompactionPlan? PickManual(TreeVersion version, LsmRange range, ref int firstLevel)
    {
        int bottom = -1;
        for (int level = 0; level < version.Levels.Length; level++)
        {
            bottom = InRange(version, level, range).Length > 0 ? level : bottom;
        }

        bottom = bottom == 0 ? 1 : bottom;
        while (firstLevel < bottom)
        {
            int level = firstLevel++;
            LsmTable[] upper = InRange(version, level, range);
            if (upper.Length > 0)
            {
                return PlanOf(version, level, level + 1, level == 0 ? version.Levels[0] : upper);
            }
        }

        if (firstLevel > bottom || bottom < 0)
        {
            return null;
        }

        // A table's summary does not show whether it holds old versions that a snapshot once needed, so every table is rewritten.
        firstLevel++;
        LsmTable[] last = InRange(version, bottom, range);
        return last.Length > 0 ? new CompactionPlan(bottom, bottom, last, [], MovesOnly: false) : null;
    }

    // The tables that stay in level 0 share no key with these, so no older version stays above a newer one.
    private static LsmTable[] ConnectedToOldest(LsmTable[] tables)
    {
        List<LsmTable> connected = [tables[^1]];
        for (int i = 0; i < connected.Count; i++)
        {
            TableSummary reached = connected[i].Summary;
            connected.AddRange(Array.FindAll(
                tables, table => table.Overlaps(reached.SmallestKey.Span, reached.LargestKey.Span) && !connected.Contains(table)));
        }

        return Array.FindAll(tables, connected.Contains);
    }

    private static LsmTable NextOf(LsmTable[] tables, ReadOnlyMemory<byte> pointer)
    {
        if (!pointer.IsEmpty)
        {
            foreach (LsmTable table in tables)
            {
                if (table.Summary.SmallestKey.Span.SequenceCompareTo(pointer.Span) > 0)
                {
                    return table;
                }
            }
        }

        return tables[0];
    }

    private static LsmTable[] InRange(TreeVersion version, int level, LsmRange range) => Array.FindAll(
        version.Levels[level],
        table => !range.IsBefore(table.Summary.LargestKey.Span) && !range.IsAfter(table.Summary.SmallestKey.Span));

    private static CompactionPlan PlanOf(TreeVersion version, int level, int outputLevel, LsmTable[] upper)
    {
        ReadOnlyMemory<byte> smallest = upper[0].Summary.SmallestKey;
        ReadOnlyMemory<byte> largest = upper[0].Summary.LargestKey;
        bool hasDeletes = false;
        foreach (LsmTable table in upper)
        {
            smallest = table.Summary.SmallestKey.Span.SequenceCompareTo(smallest.Span) < 0 ? table.Summary.SmallestKey : smallest;
            largest = table.Summary.LargestKey.Span.SequenceCompareTo(largest.Span) > 0 ? table.Summary.LargestKey : largest;
            hasDeletes |= table.Summary.Deletes > 0 || table.Summary.RangeTombstones > 0;
        }

        var lower = new List<LsmTable>();
        version.AddOverlapping(outputLevel, smallest.Span, largest.Span, lower);

        // Deletes that reach a level with nothing below them would stay there forever unless the table is rewritten.
        bool deletesEnd = hasDeletes && !version.AnyOverlapping(outputLevel + 1, smallest.Span, largest.Span);
        bool movesOnly = lower.Count == 0 && !deletesEnd && AreDisjoint(upper);
        return new CompactionPlan(level, outputLevel, upper, [.. lower], movesOnly);
    }

    private static bool AreDisjoint(LsmTable[] tables)
    {
        if (tables.Length == 1)
        {
            return true;
        }

        LsmTable[] sorted = [.. tables];
        Array.Sort(sorted, static (left, right) => left.Summary.SmallestKey.Span.SequenceCompareTo(right.Summary.SmallestKey.Span));
        for (int i = 1; i < sorted.Length; i++)
        {
            if (sorted[i - 1].Summary.LargestKey.Span.SequenceCompareTo(sorted[i].Summary.SmallestKey.Span) >= 0)
            {
                return false;
            }
        }

        return true;
    }
}
