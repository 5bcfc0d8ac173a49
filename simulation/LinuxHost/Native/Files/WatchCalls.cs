using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls of inotify. It reports what the processes of a machine do on its simulated disk.</summary>
internal static class WatchCalls
{
    public static void Register(CallTable table)
    {
        table.Add("inotify_init", static call => Open(call, flags: 0));
        table.Add("inotify_init1", static call => Open(call, flags: call.A));
        table.Add<WatchFile>("inotify_add_watch", static (call, file) => Add(call, file.Watcher, path: call.B, mask: (InotifyMask)call.C));
        table.Add<WatchFile>("inotify_rm_watch", static (call, file) => Remove(file, watch: (int)call.B));
        table.Add("inotify_add_watch inotify_rm_watch", static call => DescriptorCalls.Mismatch(call, ErrorNumber.InvalidArgument));
    }

    /// <summary>Reports that a file was opened, and later that it was closed.</summary>
    public static void OnOpened(FileOverlay files, OpenFile? opened)
    {
        if (opened is HostedFile { Inode: not null } file && (file.IsReadable || file.IsWritable))
        {
            // A file on the disk has no other change of readiness than its close.
            files.Notify(file, InotifyMask.Opened);
            file.Changed += _ => files.Notify(file, file.IsWritable ? InotifyMask.ClosedAfterWriting : InotifyMask.ClosedAfterReading);
        }
    }

    private static long Open(SystemCall call, long flags)
    {
        var file = new WatchFile(call.Program);
        long result = DescriptorCalls.Open(call, file, flags);
        call.Program.Files.Watcher += result < 0 ? null : file.OnChange;
        return result;
    }

    private static long Add(SystemCall call, FileWatcher watcher, long path, InotifyMask mask)
    {
        if (mask == InotifyMask.None || mask.HasFlag(InotifyMask.OnlyNew | InotifyMask.AddToMask))
        {
            return -ErrorNumber.InvalidArgument;
        }

        Target target = NativeFiles.At(call, NativeFiles.WorkingFolder, call.Thread.ReadText(path), !mask.HasFlag(InotifyMask.NoFollow));
        if (FileStatusCalls.Find(call, target, out NodeStatus status) is not 0 and int error)
        {
            return -error;
        }

        if (mask.HasFlag(InotifyMask.OnlyFolder) && status.Type != NodeStatus.Folder)
        {
            return -ErrorNumber.NotDirectory;
        }

        bool isTaken = mask.HasFlag(InotifyMask.OnlyNew) && watcher.Watches(target.Place);
        return isTaken ? -ErrorNumber.FileExists : watcher.Add(target.Place, mask);
    }

    private static long Remove(WatchFile file, int watch)
    {
        bool isRemoved = file.Watcher.Remove(watch);
        file.RaiseIfReady();
        return isRemoved ? 0 : -ErrorNumber.InvalidArgument;
    }
}
