namespace SimGraph.Simulation.Disk;

/// <summary>Until when calls hang: all of a disk, or those for one folder.</summary>
internal sealed class DiskStalls
{
    private long _untilTicks;
    private long _folderUntilTicks;
    private string _folder = string.Empty;

    /// <summary>Every call that begins before then hangs until then.</summary>
    public void Add(long untilTicks) => _untilTicks = Math.Max(_untilTicks, untilTicks);

    /// <summary>Every call for something in this folder that begins before then hangs until then. Replaces the folder before.</summary>
    public void Add(long untilTicks, string folder)
    {
        _folderUntilTicks = folder == _folder ? Math.Max(_folderUntilTicks, untilTicks) : untilTicks;
        _folder = folder;
    }

    /// <summary>Until when a call for this path hangs.</summary>
    public long UntilTicks(string path) => _folderUntilTicks > _untilTicks && IsInFolder(path) ? _folderUntilTicks : _untilTicks;

    /// <summary>Nothing that begins from now on hangs.</summary>
    public void Clear()
    {
        _untilTicks = 0;
        _folderUntilTicks = 0;
    }

    private bool IsInFolder(string path) =>
        path.StartsWith(_folder, StringComparison.Ordinal) && (path.Length == _folder.Length || path[_folder.Length] == '/');
}
