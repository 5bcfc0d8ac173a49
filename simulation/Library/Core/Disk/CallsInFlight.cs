using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>The disk calls that have started but not yet taken effect.</summary>
internal sealed class CallsInFlight
{
    private readonly List<DiskOperation> _calls = [];
    private long _begun;

    /// <summary>Unordered.</summary>
    public List<DiskOperation> All => _calls;

    /// <summary>The most recently started call; null if there is none.</summary>
    public DiskOperation? Latest => _calls.MaxBy(static call => call.Number);

    public void Add(DiskOperation call)
    {
        call.Place = _calls.Count;
        call.Number = ++_begun;
        _calls.Add(call);
    }

    public void Remove(DiskOperation call)
    {
        DiskOperation last = _calls[^1];
        _calls[call.Place] = last;
        last.Place = call.Place;
        _calls.RemoveAt(_calls.Count - 1);
    }

    public void RemoveAllOf(Incarnation process)
    {
        _calls.RemoveAll(call => call.Process == process);
        Renumber();
    }

    /// <summary>Returns the calls in start order.</summary>
    public IReadOnlyList<DiskOperation> InOrder()
    {
        _calls.Sort(static (left, right) => left.Number.CompareTo(right.Number));
        Renumber();
        return _calls;
    }

    /// <summary>Finds a change that should have completed before this call starts; null if there is none.</summary>
    public DiskOperation? FindUnfinishedBefore(DiskOperation later)
    {
        foreach (DiskOperation earlier in _calls)
        {
            bool isSameFile = earlier.ChangesFile && earlier.File == later.File;
            bool isSameTask = !earlier.OnlyReads && earlier.Owner is { } owner && owner == later.Owner;
            if (earlier.Process == later.Process && (isSameFile || isSameTask))
            {
                return earlier;
            }
        }

        return null;
    }

    private void Renumber()
    {
        for (int place = 0; place < _calls.Count; place++)
        {
            _calls[place].Place = place;
        }
    }
}
