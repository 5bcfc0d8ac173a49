// Tracks the existing segments and the last index for which each is still needed. An entry that a later, durable record overwrote or
// discarded no longer needs its segment. Does no I/O; owned by recovery, then by the flusher.

using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Log;

/// <summary>The live segments of a log, oldest first.</summary>
internal sealed class SegmentCatalog
{
    [LongLived(RetentionReason.Data)]
    private readonly List<Segment> _segments = [];

    private ulong _last;

    public int Count => _segments.Count;

    /// <summary>The number of the oldest segment; there must be one.</summary>
    public ulong Oldest => _segments[0].Sequence;

    /// <summary>Adds a new segment, which holds all subsequent appends.</summary>
    public void Begin(ulong sequence) => _segments.Add(new Segment(sequence));

    /// <summary>Removes the newest segment, which must hold no entry.</summary>
    public void RemoveCurrent() => _segments.RemoveAt(_segments.Count - 1);

    public void Append(ulong index)
    {
        if (index <= _last)
        {
            foreach (Segment segment in _segments)
            {
                segment.LastNeeded = Math.Min(segment.LastNeeded, index - 1);
            }
        }

        _last = index;
        _segments[^1].LastNeeded = index;
    }

    public void ForgetAll()
    {
        foreach (Segment segment in _segments)
        {
            segment.LastNeeded = 0;
        }

        _last = 0;
    }

    /// <summary>Gets the oldest segment if it is not the current one and holds no needed entry after <paramref name="index"/>.</summary>
    public bool TryGetRemovable(ulong index, out ulong sequence)
    {
        sequence = _segments[0].Sequence;
        return _segments.Count > 1 && _segments[0].LastNeeded <= index;
    }

    public void RemoveOldest() => _segments.RemoveAt(0);

    private sealed class Segment(ulong sequence)
    {
        public ulong Sequence { get; } = sequence;

        public ulong LastNeeded { get; set; }
    }
}
