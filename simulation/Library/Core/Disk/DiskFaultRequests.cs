namespace SimGraph.Simulation.Disk;

/// <summary>The faults that a scenario has requested, and the number of opportunities for each kind.</summary>
internal sealed class DiskFaultRequests(int kinds)
{
    private readonly int[] _next = new int[kinds];
    private readonly long[] _at = new long[kinds];
    private readonly bool[] _always = new bool[kinds];
    private readonly long[] _opportunities = new long[kinds];

    internal bool HasLasting => Array.IndexOf(_always, true) >= 0;

    internal long OpportunitiesOf(DiskFaultKind kind) => _opportunities[(int)kind];

    internal bool IsPending(DiskFaultKind kind) => _next[(int)kind] > 0 || _at[(int)kind] > 0 || _always[(int)kind];

    internal void AddNext(DiskFaultKind kind, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        _next[(int)kind] += count;
    }

    internal void SetAt(DiskFaultKind kind, long nth)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(nth, _opportunities[(int)kind]);
        _at[(int)kind] = nth;
    }

    internal void SetAlways(DiskFaultKind kind) => _always[(int)kind] = true;

    internal void ClearAlways(DiskFaultKind kind) => _always[(int)kind] = false;

    internal void ClearNext(DiskFaultKind kind) => _next[(int)kind] = 0;

    /// <summary>Cancels all pending requests.</summary>
    internal void Clear()
    {
        Array.Clear(_next);
        Array.Clear(_at);
        Array.Clear(_always);
    }

    /// <summary>Counts an opportunity for the fault. Returns true if the fault was requested for it.</summary>
    internal bool Take(DiskFaultKind kind)
    {
        int index = (int)kind;
        if (++_opportunities[index] == _at[index])
        {
            _at[index] = 0;
            return true;
        }

        if (_next[index] > 0)
        {
            _next[index]--;
            return true;
        }

        return _always[index];
    }
}
