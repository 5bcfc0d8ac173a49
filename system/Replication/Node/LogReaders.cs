using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Node;

/// <summary>
/// The positions of the backups that read a node's log. A position outlasts its connection, because a backup uses a new one for each step
/// and after each failure. Used only by the event loop.
/// </summary>
/// <param name="clock">Measures how long a reader has been silent.</param>
/// <param name="silenceMax">The time after its last request for which a reader's position counts.</param>
internal sealed class LogReaders(TimeProvider clock, TimeSpan silenceMax)
{
    private const int ReadersMax = 16;

    private readonly (long Reader, ulong Index, TimeSpan Until)[] _positions = new (long, ulong, TimeSpan)[ReadersMax];

    /// <summary>Records that a reader needs the entries after an index. A new reader replaces the one that was silent longest.</summary>
    public void Record(long reader, ulong index)
    {
        int slot = 0;
        for (int i = 1; i < _positions.Length && _positions[slot].Reader != reader; i++)
        {
            slot = _positions[i].Reader == reader || _positions[i].Until < _positions[slot].Until ? i : slot;
        }

        _positions[slot] = (reader, index, clock.Elapsed() + silenceMax);
    }

    /// <summary>The lowest position that is at least <paramref name="first"/>; <see cref="ulong.MaxValue"/> if there is none.</summary>
    public ulong LowestFrom(ulong first)
    {
        TimeSpan now = clock.Elapsed();
        ulong lowest = ulong.MaxValue;
        foreach ((_, ulong index, TimeSpan until) in _positions)
        {
            lowest = until > now && index >= first ? Math.Min(lowest, index) : lowest;
        }

        return lowest;
    }
}
