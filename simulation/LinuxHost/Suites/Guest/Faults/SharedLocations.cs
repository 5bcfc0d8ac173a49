using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Interception.Races.Detection;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>The memory that copies of a request use. What two of them have used, a further copy will probably use too.</summary>
internal sealed class SharedLocations(Action<CoverageGap> noteGap)
{
    private readonly Dictionary<(Shadow, nint), Use> _uses = [];

    public bool Exist { get; private set; }

    /// <summary>Returns whether another copy has used the location before.</summary>
    public bool Add(PendingAccess access, int copy)
    {
        if (!_uses.TryGetValue(access.Address, out Use use))
        {
            if (CheckLimits.SharedLocations.Allows(_uses.Count + 1, noteGap))
            {
                _uses[access.Address] = new Use(copy, IsShared: false, access.Writes, access.Locks);
            }

            return false;
        }

        bool isShared = use.IsShared || use.FirstCopy != copy;
        string[] commonLocks = Array.FindAll(use.Locks, access.Locks.Contains);
        _uses[access.Address] = new Use(use.FirstCopy, isShared, use.Writes || access.Writes, commonLocks);
        Exist |= isShared;
        return isShared;
    }

    /// <summary>Whether a further copy may race or deadlock with this access.</summary>
    public bool MayConflictWith(PendingAccess access)
    {
        if (!_uses.TryGetValue(access.Address, out Use use) || !use.IsShared)
        {
            return false;
        }

        return access.InvertsLockOrder || ((use.Writes || access.Writes) && !Array.Exists(use.Locks, access.Locks.Contains));
    }

    private readonly record struct Use(int FirstCopy, bool IsShared, bool Writes, string[] Locks);
}
