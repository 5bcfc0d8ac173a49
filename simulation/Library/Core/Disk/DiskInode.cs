// A file keeps two versions of its bytes, the visible one (the page cache) and the durable one, and the list of changes between them. A
// flush applies the changes to the durable version. Power loss applies those that the chooser selects (SurvivingChanges) and discards the
// rest. Files are never copied in full: forks and the state after power loss share pages, copy-on-write.

using SimGraph.Runtime;

namespace SimGraph.Simulation.Disk;

/// <summary>A file's visible bytes, durable bytes, and unflushed changes. Names belong to folders, not to the file.</summary>
internal sealed class DiskInode(long id) : DiskNode
{
    // The kernel writes back by itself when too much is dirty. This bounds the buffers, and is another way for data to survive.
    private const int UnflushedBytesMax = 64 << 20;
    private const int UnflushedChangesMax = 1 << 16;
    private const int BufferBytesKept = 1 << 20;

    // Logs preallocate by writing large blocks of zeros, which need not be buffered.
    private static readonly byte[] Zeros = new byte[256 << 10];

    private readonly List<UnflushedChange> _unflushed = [];
    private byte[] _unflushedBytes = [];
    private int _unflushedBytesUsed;
    private long _sequence;

    // A fork shares the buffer contents that existed when it was made. The original may therefore append to the buffer but not reuse it
    // from the start, and the fork may do neither.
    private bool _bufferIsLent;
    private bool _bufferIsBorrowed;

    /// <summary>Increases in creation order within a disk.</summary>
    internal long Id { get; } = id;

    internal SparseBytes Visible { get; } = new();

    internal SparseBytes Durable { get; } = new();

    internal IReadOnlyList<UnflushedChange> Unflushed => _unflushed;

    /// <summary>The number of open handles.</summary>
    internal int Opens { get; set; }

    /// <summary>True while a process has the lock on it. The lock counts as an open handle.</summary>
    internal bool IsLocked { get; set; }

    /// <summary>The number of visible names. Hard links and a power loss during a rename between folders make it exceed one.</summary>
    internal int Links { get; set; }

    /// <summary>For the name of a Unix socket or a pipe: the type bits of its mode.</summary>
    internal int? SpecialType { get; set; }

    /// <summary>The sequence number of the latest change.</summary>
    internal long Mark => _sequence;

    internal ReadOnlySpan<byte> BytesOf(in UnflushedChange write) =>
        write.BytesAt == UnflushedChange.Zeros ? Zeros.AsSpan(0, write.Count) : _unflushedBytes.AsSpan(write.BytesAt, write.Count);

    internal void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
        {
            return;
        }

        if (_unflushed.Count >= UnflushedChangesMax || _unflushedBytesUsed > UnflushedBytesMax - bytes.Length)
        {
            Flush(Mark);
        }

        Visible.Write(offset, bytes);
        if (bytes.Length >= SparseBytes.PageBytes && bytes.Length <= Zeros.Length && !bytes.ContainsAnyExcept((byte)0))
        {
            _unflushed.Add(new UnflushedChange(++_sequence, offset, UnflushedChange.Zeros, bytes.Length));
            return;
        }

        int needed = _unflushedBytesUsed + bytes.Length;
        if (needed > _unflushedBytes.Length || _bufferIsBorrowed)
        {
            Array.Resize(ref _unflushedBytes, Math.Max(needed, Math.Max(256, _unflushedBytes.Length * 2)));
            _bufferIsBorrowed = false;
            _bufferIsLent = false;
        }

        bytes.CopyTo(_unflushedBytes.AsSpan(_unflushedBytesUsed));
        _unflushed.Add(new UnflushedChange(++_sequence, offset, _unflushedBytesUsed, bytes.Length));
        _unflushedBytesUsed = needed;
    }

    internal void SetLength(long length)
    {
        if (_unflushed.Count >= UnflushedChangesMax)
        {
            Flush(Mark);
        }

        Visible.SetLength(length);
        _unflushed.Add(new UnflushedChange(++_sequence, length, -1, 0));
    }

    /// <summary>Creates an independent copy of the file for another image.</summary>
    internal DiskInode Fork()
    {
        var fork = new DiskInode(Id)
        {
            Opens = Opens,
            IsLocked = IsLocked,
            Links = Links,
            _sequence = _sequence,
            _unflushedBytes = _unflushedBytes,
            _unflushedBytesUsed = _unflushedBytesUsed,
            _bufferIsBorrowed = true,
        };
        _bufferIsLent = true;
        fork._unflushed.AddRange(_unflushed);
        fork.Visible.CopyFrom(Visible);
        fork.Durable.CopyFrom(Durable);
        return fork;
    }

    /// <summary>Makes every change up to the mark durable. With a range, that leaves out the bytes outside it.</summary>
    internal void Flush(long mark, FileRange? range = null)
    {
        int covered = Cover(mark, range);
        for (int index = 0; index < covered; index++)
        {
            UnflushedChange change = _unflushed[index];
            if (change.IsWrite)
            {
                Durable.Write(change.Offset, BytesOf(change));
            }
            else
            {
                Durable.SetLength(change.Offset);
            }
        }

        Forget(covered);
    }

    /// <summary>
    /// Applies a failed flush. The chooser decides which covered changes become durable, and no later flush recovers the rest, because the
    /// kernel marks the pages clean. Readers still see the data until power loss.
    /// </summary>
    internal DiskLoss FailFlush(long mark, DiskChooser choose, FileRange? range = null)
    {
        int covered = Cover(mark, range);
        DiskLoss loss = SurvivingChanges.Apply(this, covered, choose);
        Forget(covered);
        return loss;
    }

    /// <summary>Keeps only the durable bytes and the changes that the chooser selects.</summary>
    internal DiskLoss LosePower(DiskChooser choose)
    {
        DiskLoss loss = SurvivingChanges.Apply(this, _unflushed.Count, choose);
        Forget(_unflushed.Count);
        Visible.CopyFrom(Durable);
        CloseAll();
        return loss;
    }

    internal void CloseAll()
    {
        Opens = 0;
        IsLocked = false;
    }

    /// <summary>Flips a durable bit at rest. Readers see it unless the byte was rewritten since the last flush.</summary>
    /// <returns>False when the byte is not on the device.</returns>
    internal bool FlipBit(long offset, int bit)
    {
        Invariant.Check(bit is >= 0 and < 8, "a byte has eight bits");
        if (offset >= Durable.Length)
        {
            return false;
        }

        byte held = Durable[offset];
        byte flipped = (byte)(held ^ (1 << bit));
        if (offset < Visible.Length && Visible[offset] == held)
        {
            Visible[offset] = flipped;
        }

        Durable[offset] = flipped;
        return true;
    }

    // Moves the changes that a flush covers to the start of the list, and counts them.
    private int Cover(long mark, FileRange? range)
    {
        int count = CountUpTo(mark);
        if (range is not var (start, end))
        {
            return count;
        }

        // A truncation becomes durable before the writes that stay. So they lose the bytes that it has removed.
        List<UnflushedChange> inside = [], outside = [];
        long kept = long.MaxValue;
        for (int index = count - 1; index >= 0; index--)
        {
            UnflushedChange change = _unflushed[index];
            kept = change.IsWrite ? kept : Math.Min(kept, change.Offset);
            inside.AddRange(change.IsWrite ? change.Within(start, end) : [change]);
            outside.AddRange([.. change.Within(end, kept), .. change.Within(0, Math.Min(start, kept))]);
        }

        _unflushed.RemoveRange(0, count);
        _unflushed.InsertRange(0, Enumerable.Reverse(inside).Concat(Enumerable.Reverse(outside)));
        return inside.Count;
    }

    private int CountUpTo(long mark)
    {
        int count = 0;
        while (count < _unflushed.Count && _unflushed[count].Sequence <= mark)
        {
            count++;
        }

        return count;
    }

    private void Forget(int count)
    {
        if (count == _unflushed.Count)
        {
            _unflushed.Clear();
            _unflushedBytesUsed = 0;
            if (_unflushedBytes.Length > BufferBytesKept || _bufferIsLent || _bufferIsBorrowed)
            {
                _unflushedBytes = [];
                _bufferIsLent = false;
                _bufferIsBorrowed = false;
            }

            return;
        }

        _unflushed.RemoveRange(0, count);
        int start = _unflushedBytesUsed;
        foreach (UnflushedChange change in _unflushed)
        {
            if (change.BytesAt >= 0)
            {
                start = change.BytesAt;
                break;
            }
        }

        if (start == 0)
        {
            return;
        }

        byte[] target = _bufferIsLent || _bufferIsBorrowed ? new byte[_unflushedBytes.Length] : _unflushedBytes;
        _unflushedBytes.AsSpan(start, _unflushedBytesUsed - start).CopyTo(target);
        _unflushedBytes = target;
        _bufferIsLent = false;
        _bufferIsBorrowed = false;
        _unflushedBytesUsed -= start;
        for (int index = 0; index < _unflushed.Count; index++)
        {
            UnflushedChange change = _unflushed[index];
            _unflushed[index] = change.BytesAt >= 0 ? change with { BytesAt = change.BytesAt - start } : change;
        }
    }
}
