// Decides which versions a flush or a compaction must keep. A version is visible to the snapshots from its own sequence up to the next
// event on its key: a newer version or a range tombstone. If there is such an event and no open snapshot lies in that interval, no reader
// can ever see the version, because any later snapshot is at least as new as all the compacted data.
//
// A delete that every snapshot sees is still kept while a lower level may hold the key, because it hides those versions (T02). It is
// dropped only if no snapshot is older than it; the versions that it hides within this compaction are then dropped too.

namespace SimGraph.Storage.Lsm.Compaction;

/// <summary>Filters versions, which must arrive in internal order. One owner.</summary>
/// <param name="snapshots">Sequences of open snapshots, ascending.</param>
/// <param name="tombstones">All range tombstones of the inputs.</param>
/// <param name="below">Tables below the output level; null to keep all deletes.</param>
internal sealed class VersionFilter(ulong[] snapshots, RangeTombstoneSet tombstones, BelowLevels? below)
{
    private byte[] _key = [];
    private int _keyLength = -1;
    private ulong _newer;

    /// <summary>True if the version must be kept. <paramref name="isNewKey"/> is set if its key differs from the previous one.</summary>
    public bool Keeps(EntryCursor version, out bool isNewKey)
    {
        ReadOnlySpan<byte> key = version.Key;
        isNewKey = _keyLength < 0 || !key.SequenceEqual(_key.AsSpan(0, _keyLength));
        if (isNewKey)
        {
            KeepKey(key);
            _newer = 0;
        }

        ulong sequence = version.Sequence;
        ulong next = _newer;
        _newer = sequence;
        if (tombstones.Count > 0)
        {
            ulong covering = tombstones.LowestCoveringAbove(key, sequence);
            next = next == 0 || (covering > 0 && covering < next) ? covering : next;
        }

        if (next > 0 && !AnySnapshotIn(sequence, next))
        {
            return false;
        }

        return version.Kind != EntryKind.Delete || below is null || AnySnapshotIn(0, sequence) || below.MayHold(key);
    }

    /// <summary>The range tombstones that must be kept, in key order.</summary>
    public List<RangeTombstone> KeptTombstones()
    {
        var all = new List<RangeTombstone>();
        tombstones.AddTo(all);
        if (below is { } levels)
        {
            all.RemoveAll(tombstone =>
                !AnySnapshotIn(0, tombstone.Sequence) && !levels.MayHoldAny(tombstone.Start.Span, tombstone.End.Span));
        }

        return all;
    }

    // True if any snapshot lies in [from, before).
    private bool AnySnapshotIn(ulong from, ulong before)
    {
        foreach (ulong snapshot in snapshots)
        {
            if (snapshot >= before)
            {
                return false;
            }

            if (snapshot >= from)
            {
                return true;
            }
        }

        return false;
    }

    private void KeepKey(ReadOnlySpan<byte> key)
    {
        if (_key.Length < key.Length)
        {
            _key = new byte[Math.Max(64, key.Length * 2)];
        }

        key.CopyTo(_key);
        _keyLength = key.Length;
    }
}
