using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>The history of a field, an array element, a lock, or an object that is not thread-safe.</summary>
internal sealed class Location(nint offset, Location? next)
{
    private Access[] _reads = [];
    private int _count;

    // For each slot, the time of its last read that had to make room in the list. That tells whether there is a race, but not where.
    private int[] _droppedTimes = [];

    public nint Offset => offset;

    /// <summary>Another location of the same object.</summary>
    public Location? Next => next;

    /// <summary>What has happened before its releases.</summary>
    public VectorClock Released { get; set; }

    public Access Write { get; private set; }

    /// <summary>If the last write has stored a reference: the clock of its actor.</summary>
    public VectorClock KnownToWriter { get; private set; }

    /// <summary>The reads since the last write that no later read follows.</summary>
    public ReadOnlySpan<Access> Reads => _reads.AsSpan(0, _count);

    /// <summary>Whether a write of the actor comes after the reads that are no longer among the <see cref="Reads"/>.</summary>
    public bool FollowsDroppedReads(Actor writer)
    {
        for (int slot = 0; slot < _droppedTimes.Length; slot++)
        {
            if (slot != writer.Slot && _droppedTimes[slot] > writer.Known[slot])
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether the actor's latest read was outside the locks that it holds now, and so may be outdated.</summary>
    public bool WasReadWithoutLock(Actor writer)
    {
        foreach (ref readonly Access read in Reads)
        {
            if (read.Actor == writer)
            {
                return !Array.Exists(read.Locks, writer.Locks.Contains);
            }
        }

        return false;
    }

    public void Add(in Access access)
    {
        if (access.Writes)
        {
            (Write, _count, _droppedTimes) = (access, 0, []);
            KnownToWriter = access.Kind == MemoryEvent.WriteReference ? access.Actor.Known : default;
            return;
        }

        int kept = 0;
        for (int i = 0; i < _count; i++)
        {
            if (!access.Actor.Follows(_reads[i]))
            {
                _reads[kept++] = _reads[i];
            }
        }

        if (kept == CheckLimits.ConcurrentReads.Max)
        {
            Drop(_reads[0]);
            Array.Copy(_reads, 1, _reads, 0, --kept);
        }

        if (kept == _reads.Length)
        {
            Array.Resize(ref _reads, Math.Max(1, kept * 2));
        }

        _reads[kept] = access;
        _count = kept + 1;
    }

    private void Drop(in Access read)
    {
        if (read.Slot >= _droppedTimes.Length)
        {
            Array.Resize(ref _droppedTimes, 2 * (read.Slot + 1));
        }

        _droppedTimes[read.Slot] = Math.Max(_droppedTimes[read.Slot], read.Time);
    }
}
