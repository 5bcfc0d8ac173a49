using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Files;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Opens, closes, flushes, resizes and locks files.</summary>
internal static unsafe partial class FileHandlers
{
    public static nint Open(byte* path, int flags, int mode, ref bool real)
    {
        if (!CallerPaths.TryResolve(path, followsLast: (flags & (PalOpen.CreatedNew | PalOpen.NoFollow)) == 0, ref real, out string place))
        {
            return -1;
        }

        if (CallerPaths.FindReal(place, followsLink: true) is not { } file)
        {
            return OpenSimulated(Caller.Process!, place, flags, mode);
        }

        bool isDevice = place.StartsWith("dev/", StringComparison.Ordinal) && !place.StartsWith("dev/shm", StringComparison.Ordinal);
        if (isDevice && place is not ("dev/null" or "dev/zero"))
        {
            UnsupportedCalls.Refuse($"open:/{place}");
        }

        if ((flags & PalOpen.CreatedNew) != 0)
        {
            return Errno.Fail(ErrorNumber.FileExists);
        }

        if ((flags & (PalOpen.AccessMode | PalOpen.Truncated)) != 0 && !isDevice)
        {
            return OpenSimulated(Caller.Process!, place, flags, mode);
        }

        nint descriptor = RealOpen(file.Path, flags & ~PalOpen.Created, mode);
        if (descriptor < 0)
        {
            return Errno.Fail(Marshal.GetLastPInvokeError());
        }

        Caller.Process!.Descriptors.Real[descriptor] = (place, file.Status);
        return descriptor;
    }

    private static nint OpenSimulated(HostedProcess process, string place, int flags, int mode)
    {
        int converted = (flags & PalOpen.AccessMode) | Bit(PalOpen.Created, OpenFlags.Create)
            | Bit(PalOpen.CreatedNew, OpenFlags.Create | OpenFlags.Exclusive)
            | Bit(PalOpen.Truncated, OpenFlags.Truncate) | Bit(PalOpen.Synchronous, OpenFlags.DataSync);
        HostedFile? file = null;
        return CallerFiles.Run(process.Files.Open(place, converted, mode & ~FileModes.Umask, opened => file = opened)) < 0 ? -1
            : process.Descriptors.Add(file!);

        int Bit(int framework, int linux) => (flags & framework) != 0 ? linux : 0;
    }

    public static int Close(nint descriptor, ref bool real)
    {
        if (Caller.Process is not { } process || !process.Descriptors.Remove(descriptor, out object? closed))
        {
            Caller.Process?.Descriptors.Real.Remove(descriptor);
            real = Caller.Process is null || descriptor != ProcessDescriptors.EventPortNumber;
            return 0;
        }

        switch (closed)
        {
            case HostedSocket socket:
                CallerSockets.Close(socket);
                break;
            case FileWatcher watcher:
                process.Descriptors.Watchers.Remove(watcher);
                break;
            case HostedFile { File: not null, Inode: not null } open:
                process.Shared.Locks.Release(open);
                return CallerFiles.Release(open);
        }

        return 0;
    }

    // The result of a failure has differed between versions of the native library, so it comes from a real call that fails.
    public static int FSync(nint descriptor, ref bool real) => FlushDescriptor(descriptor, ref real) == 0 ? 0 : RealFSync(-1);

    internal static int FlushDescriptor(nint descriptor, ref bool real)
    {
        if (CallerFiles.Find(descriptor, ref real) is not { } open)
        {
            return real ? 0 : Errno.Fail(ErrorNumber.BadDescriptor);
        }

        return CallerFiles.Flush(open);
    }

    public static int FTruncate(nint descriptor, long length, ref bool real) =>
        CallerFiles.Find(descriptor, ref real) is { File: not null } open ? CallerFiles.Run(Caller.Process!.Files.Truncate(open, length))
            : real ? 0 : Errno.Fail(ErrorNumber.BadDescriptor);

    public static long LSeek(nint descriptor, long offset, int whence, ref bool real)
    {
        const int FromStart = 0;
        const int FromHere = 1;
        if (Caller.Process?.Descriptors.Socket(descriptor) is not null)
        {
            return Errno.Fail(ErrorNumber.NotSeekable);
        }

        if (CallerFiles.Find(descriptor, ref real) is not { File: { } file } open)
        {
            return real ? 0 : Errno.Fail(ErrorNumber.BadDescriptor);
        }

        long from = whence == FromStart ? 0 : whence == FromHere ? open.Position : file.Length;
        return from + offset < 0 ? Errno.Fail(ErrorNumber.InvalidArgument) : open.Position = from + offset;
    }

    public static int FLock(nint descriptor, int operation, ref bool real) =>
        CallerFiles.Find(descriptor, ref real) is not { Inode: not null } file
            || Caller.Process!.Shared.Locks.TryChange(Caller.Process, file, operation) ? 0
            : Errno.Fail(ErrorNumber.TryAgain);

    // A region lock excludes only other processes, and a machine has just one process.
    public static int LockFileRegion(nint descriptor, long offset, long length, short type, ref bool real)
    {
        real = Caller.Process is null;
        return 0;
    }

    public static int PosixFAdvise(nint descriptor, long offset, long length, int advice, ref bool real) =>
        CallerFiles.Accepted(descriptor, ref real);

    /// <summary>Checks that the space is free, but does not reserve it.</summary>
    public static int FAllocate(nint descriptor, long offset, long length, ref bool real) =>
        CallerFiles.Find(descriptor, ref real) is { File: { } file }
            && offset + length - file.Length > Caller.Process!.Machine.Disk.Image.BytesFree
            ? Errno.Fail(ErrorNumber.NoSpace) : 0;

    public static int FileSystemSupportsLocking(nint descriptor, int operation, int isWritable, ref bool real) =>
        CallerFiles.Find(descriptor, ref real) is null ? 0 : 1;

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_FSync")]
    private static partial int RealFSync(nint descriptor);

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Open", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial nint RealOpen(string path, int flags, int mode);
}
