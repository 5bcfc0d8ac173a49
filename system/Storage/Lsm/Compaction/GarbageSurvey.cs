// Estimates how much of the tables is garbage: bytes that a compaction of all levels would drop. The counts in a table's summary cannot
// tell, because one delete or one small put may hide megabytes, and a snapshot may have kept old versions inside a single table. So the
// survey picks bytes evenly from all tables, and asks the compaction's own filter about the version or range tombstone at each. The cost
// depends on the number of levels, not on the size of the tree, and nothing has to be stored.
//
// About 5 s after a start or a change, the tree samples 128 places of its tables. If more than a quarter is garbage, and at least 256 KiB,
// it compacts those places.

using SimGraph.Runtime;
using SimGraph.Storage.Lsm.Cursors;
using SimGraph.Storage.Lsm.Memtables;
using SimGraph.Storage.Lsm.Tables;
using SimGraph.Storage.Lsm.Tree;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Compaction;

/// <summary>Samples the tables of a held state, once.</summary>
internal sealed class GarbageSurvey(TreeCore core, OpenTables openTables, TreeState state)
{
    private const int Samples = 128;
    private const double GoldenRatio = 0.6180339887498949;
    private readonly List<(LsmTable Table, LsmRange Keys)> _garbage = [];
    private readonly ulong[] _snapshots = core.Snapshots();
    private readonly SourceSet _sources = new();
    private readonly long _tableBytes = state.Version.Levels.Sum(static level => level.Sum(static table => table.Summary.Length));
    private int _live;

    /// <summary>The samples that are garbage: the table of each, and the keys whose compaction drops it.</summary>
    public IReadOnlyList<(LsmTable Table, LsmRange Keys)> Garbage => _garbage;

    /// <summary>The estimated size of the garbage.</summary>
    public long GarbageBytes => _tableBytes * _garbage.Count / Samples;

    /// <summary>True if more than a quarter of the data is garbage, and not just a small part of one table.</summary>
    public bool IsWorthReclaiming => 3 * _garbage.Count > _live && GarbageBytes >= GarbageBytesMin;

    private long GarbageBytesMin => core.Options.TableBytes / 16;

    public async Task RunAsync(CancellationToken stopping)
    {
        if (_tableBytes < GarbageBytesMin)
        {
            return;
        }

        try
        {
            await AddSourcesAsync(stopping);
            var merge = new MergingCursor(_sources.Cursors);
            var places = new Queue<long>(Enumerable.Range(0, Samples).Select(PlaceOf));
            long start = 0;
            foreach (LsmTable table in state.Version.Levels.SelectMany(static level => level))
            {
                var offsets = new List<long>();
                while (places.TryPeek(out long place) && place < start + table.Summary.Length)
                {
                    offsets.Add(places.Dequeue() - start);
                }

                start += table.Summary.Length;
                if (offsets.Count > 0)
                {
                    await SampleAsync(table, offsets, merge, stopping);
                }
            }
        }
        finally
        {
            _sources.Release();
        }
    }

    // One place in each equal part of all bytes. Its position in the part varies, so that no regular pattern of garbage is missed.
    private long PlaceOf(int sample) => (long)((sample + ((sample + 1) * GoldenRatio % 1)) * _tableBytes / Samples);

    // The memtables count too: their deletes hide data long before they are flushed.
    private async Task AddSourcesAsync(CancellationToken stopping)
    {
        _sources.Add(state.Active);
        foreach (Memtable memtable in state.Immutable)
        {
            _sources.Add(memtable);
        }

        foreach (LsmTable table in state.Version.Levels[0])
        {
            await _sources.AddTableAsync(openTables, table, fillCache: false, stopping);
        }

        foreach (LsmTable[] level in state.Version.Levels.Skip(1))
        {
            await _sources.AddLevelAsync(openTables, level, fillCache: false, stopping);
        }

        _sources.Complete();
    }

    private async Task SampleAsync(LsmTable table, List<long> offsets, MergingCursor merge, CancellationToken stopping)
    {
        TableReader? reader = await openTables.LeaseAsync(table, stopping);
        Invariant.Check(reader is not null, "a version that is held keeps its tables");
        try
        {
            var version = new TableCursor(reader, fillCache: false);
            foreach (long offset in offsets)
            {
                stopping.ThrowIfCancellationRequested();
                if (offset < reader.Index.DataBytes)
                {
                    await version.SeekToOffsetAsync(offset, stopping);
                    byte[] successor = [.. version.Key, 0];
                    var keys = new LsmRange(successor.AsMemory(..^1), successor);
                    Count(table, keys, await IsKeptAsync(version, merge, stopping));
                }
                else if (TombstoneAt(reader, offset - reader.Index.DataBytes) is { } tombstone)
                {
                    bool isKept = _snapshots.Length > 0 && _snapshots[0] < tombstone.Sequence;
                    Count(table, new LsmRange(tombstone.Start, tombstone.End), isKept);
                }
            }
        }
        finally
        {
            table.Return();
        }
    }

    // Null for the filter, the index and the footer, which are neither live nor garbage.
    private static RangeTombstone? TombstoneAt(TableReader reader, long offset)
    {
        const int LengthsAndSequenceBytes = 4;
        foreach (RangeTombstone tombstone in reader.RangeTombstones)
        {
            offset -= tombstone.Start.Length + tombstone.End.Length + LengthsAndSequenceBytes;
            if (offset < 0)
            {
                return tombstone;
            }
        }

        return null;
    }

    private async Task<bool> IsKeptAsync(EntryCursor version, MergingCursor merge, CancellationToken stopping)
    {
        var filter = new VersionFilter(_snapshots, _sources.Tombstones, new BelowLevels(state.Version, state.Version.Levels.Length));
        await merge.SeekAsync(version.KeyMemory, ulong.MaxValue, stopping);
        while (true)
        {
            Invariant.Check(merge.IsValid, "a merge of all tables has every version of each");
            bool isKept = filter.Keeps(merge.Current, out _);
            if (merge.Current.Sequence <= version.Sequence)
            {
                return isKept;
            }

            if (!merge.TryMove())
            {
                await merge.MoveAsync(stopping);
            }
        }
    }

    private void Count(LsmTable table, LsmRange keys, bool isKept)
    {
        if (isKept)
        {
            _live++;
        }
        else
        {
            _garbage.Add((table, keys));
        }
    }
}
