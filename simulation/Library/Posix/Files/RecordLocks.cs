namespace SimGraph.Posix.Files;

/// <summary>The locks of <c>fcntl</c> on ranges of files, between processes.</summary>
/// <param name="wake">Wakes the threads that wait for a lock.</param>
internal sealed class RecordLocks(Action wake)
{
    private readonly List<Range> _held = [];

    /// <summary>Returns a lock of another owner that prevents this one.</summary>
    public Range? FindConflict(Range wanted)
    {
        _held.RemoveAll(static held => held.File.References == 0);
        return _held.Find(held => held.Conflicts(wanted));
    }

    /// <summary>Replaces what the owner holds of the range with this lock, or with none.</summary>
    public void Set(Range range, bool locks)
    {
        foreach (Range old in _held.FindAll(held => held.Owner == range.Owner && held.Touches(range)))
        {
            _held.Remove(old);
            if (locks && old.IsExclusive == range.IsExclusive)
            {
                range = range with { Start = Math.Min(old.Start, range.Start), End = Math.Max(old.End, range.End) };
                continue;
            }

            Range[] rests = [old with { End = Math.Min(old.End, range.Start) }, old with { Start = Math.Max(old.Start, range.End) }];
            _held.AddRange(rests.Where(static rest => rest.Start < rest.End));
        }

        if (locks)
        {
            _held.Add(range);
        }
    }

    /// <summary>Closing any descriptor of a file releases all locks that the process has on it.</summary>
    public void OnClose(object owner, SeekableFile file)
    {
        if (_held.RemoveAll(held => held.Owner == owner && held.File.Identity.Equals(file.Identity)) > 0)
        {
            wake();
        }
    }

    /// <summary>Wakes the waiting threads now, and again when the file is closed, which releases its locks of either kind.</summary>
    public void OnChange(SeekableFile file)
    {
        file.DescriptorClosed = OnClose;
        file.Changed -= Wake;
        file.Changed += Wake;
        wake();
    }

    private void Wake(SocketEvents events) => wake();

    /// <param name="Owner">A process or its descriptor table, or the open file for the locks of an open file description.</param>
    /// <param name="ProcessId">What F_GETLK reports.</param>
    /// <param name="File">The file through which the lock was taken.</param>
    /// <param name="Start">The first byte.</param>
    /// <param name="End">The byte after the last one.</param>
    /// <param name="IsExclusive">Whether it is a write lock.</param>
    internal sealed record Range(object Owner, int ProcessId, SeekableFile File, long Start, long End, bool IsExclusive)
    {
        public bool Touches(Range other) => File.Identity.Equals(other.File.Identity) && Start <= other.End && other.Start <= End;

        public bool Conflicts(Range other) =>
            Owner != other.Owner && (IsExclusive || other.IsExclusive) && Touches(other) && Start != other.End && other.Start != End;
    }
}
