// A table of some version. Its file is opened on first read, may be closed to make room for other tables, and is deleted when no version
// refers to the table any more.
//
// Concurrency: all transitions go through the lease count, by compare-and-exchange. A lease holder may use the reader. Only an idle table
// (count 0) can be closed, and the caller that swaps out the 0 closes it. The number of referring versions is guarded by the tree's lock.

using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm.Tables;

namespace SimGraph.Storage.Lsm.Versions;

/// <summary>A table, which may be open or closed.</summary>
internal sealed class LsmTable(ulong number, TableSummary summary)
{
    private const int NotOpen = -1;
    private const int Gone = int.MinValue / 2;
    private int _leases = NotOpen;
    private int _leasesAtEnd;
    private TableReader? _reader;
    private RangeTombstoneSet _tombstones = RangeTombstoneSet.Empty;

    [BenignRace("It only selects which idle table is closed. After a lost update, a table is closed early or late.")]
    private bool _used;

    /// <summary>The table's number: part of its name and its content, and never reused.</summary>
    public ulong Number { get; } = number;

    public TableSummary Summary { get; } = summary;

    /// <summary>Number of versions that refer to the table. Changed under the tree's lock.</summary>
    [BenignRace("The last reader checks for 0 after its interlocked Return. If it misses the 0, the later TryEnd sees no lease.")]
    public int Versions { get; set; }

    /// <summary>The range tombstones; available once the table has been opened.</summary>
    public RangeTombstoneSet Tombstones => Volatile.Read(ref _tombstones);

    /// <summary>True if leases were outstanding at <see cref="End"/> and have not all been returned since.</summary>
    public bool IsLeasedAfterEnd => _leasesAtEnd > Gone - Volatile.Read(ref _leases);

    /// <summary>True if the table will never be read again.</summary>
    public bool IsGone => Volatile.Read(ref _leases) < NotOpen;

    /// <summary>
    /// True if the table may hold keys in the range. Bounds are inclusive, so that a range delete's end needs no special case.
    /// </summary>
    public bool Overlaps(ReadOnlySpan<byte> smallest, ReadOnlySpan<byte> largest) =>
        Summary.SmallestKey.Span.SequenceCompareTo(largest) <= 0 && smallest.SequenceCompareTo(Summary.LargestKey.Span) <= 0;

    /// <summary>Leases the reader if the table is open. The caller must return the lease.</summary>
    public bool TryLease(out TableReader reader)
    {
        int leases = Volatile.Read(ref _leases);
        while (leases >= 0)
        {
            int seen = Interlocked.CompareExchange(ref _leases, leases + 1, leases);
            if (seen == leases)
            {
                if (!_used)
                {
                    _used = true;
                }

                reader = _reader!;
                return true;
            }

            leases = seen;
        }

        reader = null!;
        return false;
    }

    /// <summary>Returns a lease. True if it was the last one.</summary>
    public bool Return() => Interlocked.Decrement(ref _leases) == 0;

    /// <summary>Marks a closed table as open, with one lease. False if the table is gone.</summary>
    public bool TryOpen(TableReader reader, RangeTombstoneSet tombstones)
    {
        _reader = reader;
        Volatile.Write(ref _tombstones, tombstones);
        return Interlocked.CompareExchange(ref _leases, 1, NotOpen) == NotOpen;
    }

    /// <summary>
    /// Closes an idle table that was not used since the last call; the caller disposes the reader. The table can be reopened.
    /// </summary>
    public bool TryCloseUnused(out TableReader? reader)
    {
        reader = _reader;
        if (_used)
        {
            _used = false;
            return false;
        }

        return Interlocked.CompareExchange(ref _leases, NotOpen, 0) == 0;
    }

    /// <summary>
    /// Retires an idle table permanently; the caller disposes the reader, if there is one. False while the table is in use.
    /// </summary>
    public bool TryEnd(out TableReader? reader)
    {
        reader = null;
        if (Interlocked.CompareExchange(ref _leases, Gone, NotOpen) == NotOpen)
        {
            return true;
        }

        if (Interlocked.CompareExchange(ref _leases, Gone, 0) != 0)
        {
            return IsGone;
        }

        reader = _reader;
        return true;
    }

    /// <summary>
    /// Retires the table regardless of leases; no read may be in progress. The caller disposes the reader, if there is one.
    /// </summary>
    public TableReader? End() => (_leasesAtEnd = Interlocked.Exchange(ref _leases, Gone)) >= 0 ? _reader : null;
}
