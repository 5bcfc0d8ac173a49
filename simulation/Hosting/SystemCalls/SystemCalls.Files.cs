using System.Runtime.InteropServices;
using SimGraph.Hosting.Files;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Hosting.Processes;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const int WriteOnly = 1;
    private const int ReadWrite = 2;
    private const int Created = 0x20;
    private const int CreatedNew = 0x40;
    private const int Truncated = 0x80;
    private const int Synchronous = 0x100;
    private const int NoFollow = 0x200;
    private const int AccessMode = 3;

    public static nint Open(byte* path, int flags, int mode, ref bool real)
    {
        if (!TryResolve(path, followsLast: (flags & (CreatedNew | NoFollow)) == 0, ref real, out string place))
        {
            return -1;
        }

        if (MachineFiles.Exists(Caller.Process!.Machine, place) || !Caller.Process.Files.Lower.Exists(place))
        {
            return OpenSimulated(Caller.Process, place, flags, mode);
        }

        bool isDevice = place.StartsWith("dev/", StringComparison.Ordinal) && !place.StartsWith("dev/shm", StringComparison.Ordinal);
        if (isDevice && place is not ("dev/null" or "dev/zero"))
        {
            Refuse($"open:/{place}");
        }

        if ((flags & CreatedNew) != 0 || ((flags & (AccessMode | Truncated)) != 0 && !isDevice))
        {
            return Fail((flags & CreatedNew) != 0 ? ErrorNumber.FileExists : ErrorNumber.ReadOnlyFileSystem);
        }

        real = !IsRedirected(path, place);
        return real ? 0 : RealOpen($"/{place}", flags, mode) is var opened and >= 0 ? opened : Fail(Marshal.GetLastPInvokeError());
    }

    private static nint OpenSimulated(HostedProcess process, string place, int flags, int mode)
    {
        int converted = (flags & AccessMode) | Bit(Created, OpenFlags.Create) | Bit(CreatedNew, OpenFlags.Create | OpenFlags.Exclusive)
            | Bit(Truncated, OpenFlags.Truncate) | Bit(Synchronous, OpenFlags.DataSync);
        HostedFile? file = null;
        return Run(process.Files.Open(place, converted, mode & ~Umask, opened => file = opened)) < 0 ? -1 : process.Descriptors.Add(file!);

        int Bit(int framework, int linux) => (flags & framework) != 0 ? linux : 0;
    }

    public static int Close(nint descriptor, ref bool real)
    {
        if (Caller.Process is not { } process || !process.Descriptors.Remove(descriptor, out object? closed))
        {
            real = Caller.Process is null || descriptor != ProcessDescriptors.EventPortNumber;
            return 0;
        }

        switch (closed)
        {
            case HostedSocket socket:
                CloseSocket(socket);
                break;
            case FileWatcher watcher:
                process.Descriptors.Watchers.Remove(watcher);
                break;
            case HostedFile { File: not null, Inode: not null } open:
                process.Shared.Locks.Release(open);
                return Release(open);
        }

        return 0;
    }

    // The native library of .NET 10.0.12 returns 1 on failure, which the framework mistakes for success. A hosted program must see the same
    // behavior, so a failure returns the result of a real call that fails.
    public static int FSync(nint descriptor, ref bool real) => FlushDescriptor(descriptor, ref real) == 0 ? 0 : RealFSync(-1);

    private static int FlushDescriptor(nint descriptor, ref bool real)
    {
        if (File(descriptor, ref real) is not { } open)
        {
            return real ? 0 : Fail(ErrorNumber.BadDescriptor);
        }

        return Flush(open);
    }

    private static int Release(HostedFile open) => --open.References == 0 ? Run(FileOverlay.Close(open)) : 0;

    private static int Flush(HostedFile open) => Run(Caller.Process!.Files.Flush(open));

    public static int FTruncate(nint descriptor, long length, ref bool real) =>
        File(descriptor, ref real) is { File: not null } open ? Run(Caller.Process!.Files.Truncate(open, length))
            : real ? 0 : Fail(ErrorNumber.BadDescriptor);

    public static long LSeek(nint descriptor, long offset, int whence, ref bool real)
    {
        const int FromStart = 0;
        const int FromHere = 1;
        if (Caller.Process?.Descriptors.Socket(descriptor) is not null)
        {
            return Fail(ErrorNumber.NotSeekable);
        }

        if (File(descriptor, ref real) is not { File: { } file } open)
        {
            return real ? 0 : Fail(ErrorNumber.BadDescriptor);
        }

        long from = whence == FromStart ? 0 : whence == FromHere ? open.Position : file.Length;
        return from + offset < 0 ? Fail(ErrorNumber.InvalidArgument) : open.Position = from + offset;
    }

    public static int FLock(nint descriptor, int operation, ref bool real) =>
        File(descriptor, ref real) is not { Inode: not null } file || Caller.Process!.Shared.Locks.TryChange(Caller.Process, file, operation) ? 0
            : Fail(ErrorNumber.TryAgain);

    // A region lock excludes only other processes, and a machine has just one process.
    public static int LockFileRegion(nint descriptor, long offset, long length, short type, ref bool real)
    {
        real = Caller.Process is null;
        return 0;
    }

    public static int PosixFAdvise(nint descriptor, long offset, long length, int advice, ref bool real) => Accepted(descriptor, ref real);

    /// <summary>Checks that the space is free, but does not reserve it.</summary>
    public static int FAllocate(nint descriptor, long offset, long length, ref bool real) =>
        File(descriptor, ref real) is { File: { } file } && offset + length - file.Length > Caller.Process!.Machine.Disk.Image.BytesFree
            ? Fail(ErrorNumber.NoSpace) : 0;

    public static uint GetFileSystemType(nint descriptor, ref bool real)
    {
        const uint Ext4 = 0xEF53;
        return Accepted(descriptor, ref real) == 0 ? Ext4 : 0;
    }

    private static HostedFile? File(nint descriptor, ref bool real)
    {
        HostedFile? file = Caller.Process?.Descriptors.File(descriptor);
        real = file is null;
        return file;
    }

    private static int Accepted(nint descriptor, ref bool real)
    {
        _ = File(descriptor, ref real);
        return 0;
    }

    /// <summary>Completes an operation. Returns its count, or -1 after setting the errno.</summary>
    private static int Run(FileOperation operation) =>
        (int)Caller.Process!.Disk.Run(operation) is var result && result < 0 ? Fail(-result) : result;

    private static bool IsReal(string path) => RealFiles.Exists(path);

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_FSync")]
    private static partial int RealFSync(nint descriptor);

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Open", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial nint RealOpen(string path, int flags, int mode);
}
