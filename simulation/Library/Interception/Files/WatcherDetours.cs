using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Starts and stops a <c>FileSystemWatcher</c>.</summary>
internal static class WatcherDetours
{
    private const string WatcherType = "System.IO.FileSystemWatcher, System.IO.FileSystem.Watcher";

    [Replaces(WatcherType, "StartRaisingEvents")]
    private static void Start(FileSystemWatcher watcher)
    {
        string path = Path.GetFullPath(watcher.Path);
        FileCalls.Check(PathCalls.OpenFolder(path, out string place), path);
        IsEnabled(watcher) = true;
        InterceptedRun.Current.Part<Watchers>().Add(watcher, place, InterceptedRun.Current.Process.Incarnation);
    }

    [Replaces(WatcherType, "StopRaisingEvents")]
    private static void Stop(FileSystemWatcher watcher)
    {
        IsEnabled(watcher) = false;
        InterceptedRun.Current.Part<Watchers>().Remove(watcher);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_enabled")]
    private static extern ref bool IsEnabled(FileSystemWatcher watcher);
}
