using System.Runtime.CompilerServices;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Reports the changes that a process makes to its files to its own watchers.</summary>
internal static class WatcherDetours
{
    private const string WatcherType = "System.IO.FileSystemWatcher, System.IO.FileSystem.Watcher";

    private static Watchers OfProcess => InterceptedRun.Current.Process.Part<Watchers>();

    [Replaces(WatcherType, "StartRaisingEvents")]
    private static void Start(FileSystemWatcher watcher)
    {
        IsEnabled(watcher) = true;
        OfProcess.Add((watcher, Places.Of(watcher.Path)));
        FileCalls.Overlay.Watcher = OfProcess.Report;
    }

    [Replaces(WatcherType, "StopRaisingEvents")]
    private static void Stop(FileSystemWatcher watcher)
    {
        IsEnabled(watcher) = false;
        OfProcess.RemoveAll(one => one.Watcher == watcher);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_enabled")]
    private static extern ref bool IsEnabled(FileSystemWatcher watcher);

    // These two apply the filters of the watcher.
    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void NotifyFileSystemEventArgs(FileSystemWatcher watcher, WatcherChangeTypes change, ReadOnlySpan<char> name);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void NotifyRenameEventArgs(
        FileSystemWatcher watcher, WatcherChangeTypes change, ReadOnlySpan<char> name, ReadOnlySpan<char> oldName);

    private sealed class Watchers : List<(FileSystemWatcher Watcher, string Place)>
    {
        private string _movedFrom = string.Empty;

        public void Report(string place, InotifyMask change, int cookie)
        {
            _movedFrom = change.HasFlag(InotifyMask.MovedFrom) ? place : _movedFrom;
            foreach ((FileSystemWatcher watcher, string folder) in this)
            {
                string? NameOf(string inner) => inner != folder && MachineFiles.IsWithin(inner, folder)
                    && inner[folder.Length..].TrimStart('/') is var rest
                    && (watcher.IncludeSubdirectories || !rest.Contains('/', StringComparison.Ordinal))
                    ? MachineFiles.Decode(rest).Replace('/', Path.DirectorySeparatorChar) : null;
                string? name = NameOf(place), oldName = change.HasFlag(InotifyMask.MovedTo) ? NameOf(_movedFrom) : null;
                Action? notify = (change & ~InotifyMask.IsFolder, name, oldName) switch
                {
                    (InotifyMask.MovedTo, not null, not null) => () =>
                        NotifyRenameEventArgs(watcher, WatcherChangeTypes.Renamed, name, oldName),
                    (InotifyMask.MovedTo, null, not null) => () => NotifyFileSystemEventArgs(watcher, WatcherChangeTypes.Deleted, oldName),
                    (InotifyMask.Created or InotifyMask.MovedTo, not null, _) => () =>
                        NotifyFileSystemEventArgs(watcher, WatcherChangeTypes.Created, name),
                    (InotifyMask.Deleted, not null, _) => () => NotifyFileSystemEventArgs(watcher, WatcherChangeTypes.Deleted, name),
                    (InotifyMask.Modified or InotifyMask.Attributes, not null, _) => () =>
                        NotifyFileSystemEventArgs(watcher, WatcherChangeTypes.Changed, name),
                    _ => null,
                };
                if (notify is not null)
                {
                    InterceptedRun.Current.Process.Incarnation.EnsureOwnTask()
                        .Post(_ => (IsEnabled(watcher) ? notify : null)?.Invoke(), null);
                }
            }
        }
    }
}
