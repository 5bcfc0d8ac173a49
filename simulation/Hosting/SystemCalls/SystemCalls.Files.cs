using System.Runtime.InteropServices;
using SimGraph.Hosting.Files;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Hosting.Processes;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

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

        if (MachineFiles.Exists(Caller!.Machine, place) || !IsReal($"/{place}"))
        {
            return OpenSimulated(Caller, place, flags, mode);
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
        bool isHere = MachineFiles.Exists(process.Machine, place);
        if (!isHere && (flags & Created) == 0)
        {
            return Fail(ErrorNumber.NoSuchFile);
        }

        if (isHere && ((flags & CreatedNew) != 0 || MachineFiles.Find(process.Machine, place)?.LinkTarget is not null))
        {
            return Fail((flags & CreatedNew) != 0 ? ErrorNumber.FileExists : ErrorNumber.TooManyLinks);
        }

        if ((!isHere || (flags & (AccessMode | Truncated)) != 0) && IsReadOnly(place))
        {
            return Fail(ErrorNumber.ReadOnlyFileSystem);
        }

        if (MachineFiles.IsFolder(process.Machine, place))
        {
            return (flags & AccessMode) == 0 ? process.Descriptors.Add(new HostedFile(place, null, null)) : Fail(ErrorNumber.IsDirectory);
        }

        FileOpenMode how = (flags & CreatedNew) != 0 ? FileOpenMode.CreateNew
            : (flags & Created) != 0 ? FileOpenMode.OpenOrCreate
            : FileOpenMode.Existing;
        bool isFolderReal = !isHere && IsReal(Path.GetDirectoryName($"/{place}") ?? "/");
        int error = process.Disk.Open(place, how, (flags & Truncated) != 0, isFolderReal, out IFile? file);
        if (error != 0)
        {
            return Fail(error);
        }

        DiskInode? inode = MachineFiles.Find(process.Machine, place);
        if (!isHere)
        {
            Initialize(inode, mode);
            Notify(place, FileChanges.Created);
        }
        else if ((flags & Truncated) != 0)
        {
            Touch(inode);
            Notify(place, FileChanges.Modified);
        }

        return process.Descriptors.Add(new HostedFile(place, file, inode)
        {
            IsReadable = (flags & AccessMode) != WriteOnly,
            IsWritable = (flags & AccessMode) != 0,
            WritesThrough = (flags & Synchronous) != 0,
        });
    }

    public static int Close(nint descriptor, ref bool real)
    {
        if (Caller is not { } process || !process.Descriptors.Remove(descriptor, out object? closed))
        {
            real = Caller is null || descriptor != ProcessDescriptors.EventPortNumber;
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

    private static int Release(HostedFile open) =>
        --open.References == 0 && Caller!.Disk.Close(open.File!) is var error and not 0 ? Fail(error) : 0;

    private static int Flush(HostedFile open)
    {
        int error = Caller!.Disk.Wait(
            (disk, token) => open.File is { } file ? file.FlushAsync(token) : disk.FlushDirectoryAsync(open.Path, token));
        if (error == 0 && open is { File: { } written, HasDurableName: false })
        {
            // The parent folder may have been renamed or removed since the file was opened.
            string folder = DiskPath.DirectoryOf(MachineFiles.CurrentPathOf(Caller.Machine, open) ?? written.Path);
            error = Caller.Disk.Wait((disk, token) => disk.FlushDirectoryAsync(folder, token));
            error = error == ErrorNumber.NoSuchFile ? 0 : error;
            open.HasDurableName = error == 0;
        }

        return error != 0 ? Fail(error) : 0;
    }

    public static int FTruncate(nint descriptor, long length, ref bool real)
    {
        if (File(descriptor, ref real) is not { File: { } file } open)
        {
            return real ? 0 : Fail(ErrorNumber.BadDescriptor);
        }

        int error = length < 0 || !open.IsWritable ? ErrorNumber.InvalidArgument
            : Caller!.Disk.Wait((_, token) => file.SetLengthAsync(length, token));
        if (error != 0)
        {
            return Fail(error);
        }

        Touch(open.Inode);
        Notify(open, FileChanges.Modified);
        return 0;
    }

    public static long LSeek(nint descriptor, long offset, int whence, ref bool real)
    {
        const int FromStart = 0;
        const int FromHere = 1;
        if (Caller?.Descriptors.Socket(descriptor) is not null)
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
        File(descriptor, ref real) is not { Inode: not null } file || Caller!.Shared.Locks.TryChange(Caller, file, operation) ? 0
            : Fail(ErrorNumber.TryAgain);

    // A region lock excludes only other processes, and a machine has just one process.
    public static int LockFileRegion(nint descriptor, long offset, long length, short type, ref bool real)
    {
        real = Caller is null;
        return 0;
    }

    public static int PosixFAdvise(nint descriptor, long offset, long length, int advice, ref bool real) => Accepted(descriptor, ref real);

    /// <summary>Checks that the space is free, but does not reserve it.</summary>
    public static int FAllocate(nint descriptor, long offset, long length, ref bool real) =>
        File(descriptor, ref real) is { File: { } file } && offset + length - file.Length > Caller!.Machine.Disk.Image.BytesFree
            ? Fail(ErrorNumber.NoSpace) : 0;

    public static uint GetFileSystemType(nint descriptor, ref bool real)
    {
        const uint Ext4 = 0xEF53;
        return Accepted(descriptor, ref real) == 0 ? Ext4 : 0;
    }

    private static HostedFile? File(nint descriptor, ref bool real)
    {
        HostedFile? file = Caller?.Descriptors.File(descriptor);
        real = file is null;
        return file;
    }

    private static int Accepted(nint descriptor, ref bool real)
    {
        _ = File(descriptor, ref real);
        return 0;
    }

    private static bool IsReal(string path)
    {
        byte[] text = [.. System.Text.Encoding.UTF8.GetBytes(path), 0];
        fixed (byte* first = text)
        {
            return RealAccess(first, 0) == 0;
        }
    }

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_FSync")]
    private static partial int RealFSync(nint descriptor);

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Open", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial nint RealOpen(string path, int flags, int mode);

    [LibraryImport("libc", EntryPoint = "access")]
    private static partial int RealAccess(byte* path, int mode);
}
