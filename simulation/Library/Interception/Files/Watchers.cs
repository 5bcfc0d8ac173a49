using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Reports the changes of files to the watchers of all processes that share the disk, as .NET does with inotify.</summary>
internal sealed class Watchers
{
    private const NotifyFilters OfContent =
        NotifyFilters.LastAccess | NotifyFilters.LastWrite | NotifyFilters.Security | NotifyFilters.Size;

    private readonly List<(FileSystemWatcher Watcher, string Place, Incarnation Process, LedgerEntry Entry)> _all = [];
    private string _movedFrom = string.Empty;

    // A host never disposes the watchers of its settings files. Their handlers are .NET's own.
    public void Add(FileSystemWatcher watcher, string place, Incarnation process)
    {
        LedgerEntry entry = process.Ledger.Add(LedgerKind.Watcher, $"of {watcher.Path}");
        entry.IsIdle = () => InterceptedRun.Really(() => HandlerOf(watcher)) is null;
        entry.DescribeState = () => HandlerOf(watcher) is { } handler ? $" with the handler {WaitingMethod.NameOf(handler)}" : string.Empty;
        _all.Add((watcher, place, process, entry));
    }

    public void Remove(FileSystemWatcher watcher)
    {
        _all.FindAll(one => one.Watcher == watcher).ForEach(static one => one.Process.Ledger.Remove(one.Entry));
        _all.RemoveAll(one => one.Watcher == watcher);
    }

    /// <summary>Returns the files of a process, which report their changes once the run has a watcher.</summary>
    public FileOverlay Observe(MachineProgram program)
    {
        program.Files.Watcher ??= _all is [] ? null : ReporterOf(program.Machine.Disk);
        return program.Files;
    }

    private static MethodInfo? HandlerOf(FileSystemWatcher watcher) => References.PartsOf(watcher).OfType<Delegate>()
        .SelectMany(static handlers => handlers.GetInvocationList()).Select(static handler => handler.Method)
        .FirstOrDefault(Resumptions.IsOfProgram);

    private static NotifyFilters FiltersOf(InotifyMask change) => (change & ~InotifyMask.IsFolder) switch
    {
        InotifyMask.Accessed => NotifyFilters.LastAccess,
        InotifyMask.Modified => OfContent,
        InotifyMask.Attributes => OfContent | NotifyFilters.Attributes | NotifyFilters.CreationTime,
        _ => change.HasFlag(InotifyMask.IsFolder) ? NotifyFilters.DirectoryName : NotifyFilters.FileName,
    };

    private static Action? EventOf(FileSystemWatcher watcher, InotifyMask change, string? name, string? oldName)
    {
        Action Simple(WatcherChangeTypes kind, string changed) => () => NotifyFileSystemEventArgs(watcher, kind, changed);
        return (change, name, oldName) switch
        {
            (InotifyMask.MovedTo, not null, not null) => () => NotifyRenameEventArgs(watcher, WatcherChangeTypes.Renamed, name, oldName),
            (InotifyMask.MovedTo, null, not null) => Simple(WatcherChangeTypes.Deleted, oldName),
            (InotifyMask.Created or InotifyMask.MovedTo, not null, _) => Simple(WatcherChangeTypes.Created, name),
            (InotifyMask.Deleted, not null, _) => Simple(WatcherChangeTypes.Deleted, name),
            (InotifyMask.Accessed or InotifyMask.Modified or InotifyMask.Attributes, not null, _) =>
                Simple(WatcherChangeTypes.Changed, name),
            _ => null,
        };
    }

    // These two apply the patterns of the watcher.
    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void NotifyFileSystemEventArgs(FileSystemWatcher watcher, WatcherChangeTypes change, ReadOnlySpan<char> name);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void NotifyRenameEventArgs(
        FileSystemWatcher watcher, WatcherChangeTypes change, ReadOnlySpan<char> name, ReadOnlySpan<char> oldName);

    private Action<string, InotifyMask, int> ReporterOf(SimulatedDisk disk) => (place, change, _) => Report(disk, place, change);

    private void Report(SimulatedDisk disk, string place, InotifyMask change)
    {
        _movedFrom = change.HasFlag(InotifyMask.MovedFrom) ? place : _movedFrom;
        _all.RemoveAll(static one => !one.Process.IsAlive);
        foreach ((FileSystemWatcher watcher, string folder, Incarnation process, _) in _all)
        {
            string? NameOf(string inner) => inner != folder && MachineFiles.IsWithin(inner, folder)
                && inner[folder.Length..].TrimStart('/') is var rest
                && (watcher.IncludeSubdirectories || !rest.Contains('/', StringComparison.Ordinal))
                ? MachineFiles.Decode(rest).Replace('/', Path.DirectorySeparatorChar) : null;
            string? oldName = change.HasFlag(InotifyMask.MovedTo) ? NameOf(_movedFrom) : null;
            if (process.Machine.Disk == disk && (watcher.NotifyFilter & FiltersOf(change)) != 0
                && EventOf(watcher, change & ~InotifyMask.IsFolder, NameOf(place), oldName) is { } notify)
            {
                process.EnsureOwnTask().Post(_ => (watcher.EnableRaisingEvents ? notify : null)?.Invoke(), null);
            }
        }
    }
}
