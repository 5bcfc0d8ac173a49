using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>Tracks the end of stalls that affect an entire disk or one folder.</summary>
internal sealed class DiskStalls
{
    private long _untilTicks;
    private long _folderUntilTicks;
    private string _folder = string.Empty;

    /// <summary>Stalls every call until the given time.</summary>
    public void Add(long untilTicks) => _untilTicks = Math.Max(_untilTicks, untilTicks);

    /// <summary>Stalls every call within a folder until the given time. Replaces any previously stalled folder.</summary>
    public void Add(long untilTicks, string folder)
    {
        _folderUntilTicks = folder == _folder ? Math.Max(_folderUntilTicks, untilTicks) : untilTicks;
        _folder = folder;
    }

    public long UntilTicks(string path) => _folderUntilTicks > _untilTicks && IsInFolder(path) ? _folderUntilTicks : _untilTicks;

    /// <summary>Ends the stalls for future calls.</summary>
    public void Clear()
    {
        _untilTicks = 0;
        _folderUntilTicks = 0;
    }

    /// <summary>Ends the stalls, and completes the calls at once, in their order.</summary>
    public void End(IReadOnlyList<DiskOperation> calls, Scheduler scheduler)
    {
        // After a stall has expired, a call is in flight only because of its own latency.
        if (Math.Max(_untilTicks, _folderUntilTicks) <= scheduler.NowTicks)
        {
            return;
        }

        Clear();
        for (int i = 0; i < calls.Count; i++)
        {
            scheduler.Cancel(calls[i]);
            scheduler.Schedule(calls[i], i + 1);
        }
    }

    private bool IsInFolder(string path) =>
        path.StartsWith(_folder, StringComparison.Ordinal) && (path.Length == _folder.Length || path[_folder.Length] == '/');
}
