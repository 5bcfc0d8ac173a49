using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Watchers report the program's changes to its simulated disk. Changes to real files are not part of a run.</summary>
internal static unsafe class WatcherHandlers
{
    public static nint INotifyInit(ref bool real)
    {
        if (Caller.Process is not { } process)
        {
            real = true;
            return 0;
        }

        var watcher = new FileWatcher();
        List<FileWatcher> watchers = process.Descriptors.Watchers;
        watchers.Add(watcher);
        process.Files.Watcher ??= (place, what, cookie) => watchers.ForEach(one => one.Notify(place, what, cookie));
        return process.Descriptors.Add(watcher);
    }

    public static int INotifyAddWatch(nint descriptor, byte* path, uint mask, ref bool real)
    {
        if (Caller.Process?.Descriptors.Watcher(descriptor) is not { } watcher)
        {
            real = true;
            return 0;
        }

        return !CallerPaths.TryResolve(path, followsLast: true, ref real, out string place) ? -1
            : MachineFiles.Find(Caller.Process.Machine, place) is not null ? Errno.Fail(ErrorNumber.NotDirectory)
            : CallerPaths.Exists(place) ? watcher.Add(place, (InotifyMask)mask)
            : Errno.Fail(ErrorNumber.NoSuchFile);
    }

    public static int INotifyRemoveWatch(nint descriptor, int watch, ref bool real)
    {
        FileWatcher? watcher = Caller.Process?.Descriptors.Watcher(descriptor);
        real = watcher is null;
        return watcher is null || watcher.Remove(watch) ? 0 : Errno.Fail(ErrorNumber.InvalidArgument);
    }

    internal static int ReadChanges(FileWatcher watcher, Span<byte> buffer)
    {
        Caller.Threads.Wait(() => watcher.HasEvents, Timeout.Infinite, "changes of files");
        return watcher.Read(buffer) is var count and > 0 ? count : Errno.Fail(ErrorNumber.InvalidArgument);
    }
}
