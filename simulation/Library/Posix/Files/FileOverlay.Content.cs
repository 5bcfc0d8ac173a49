using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

/// <content>Opens, reads, writes and flushes files.</content>
internal sealed partial class FileOverlay
{
    private const int SectorBytes = 512;

    private readonly Dictionary<DiskInode, AsyncLock> _appends = [];

    /// <summary>Opens a place that is on the simulated disk or exists nowhere, or a copy of a real file.</summary>
    /// <param name="place">The place.</param>
    /// <param name="flags">See <see cref="OpenFlags"/>.</param>
    /// <param name="mode">The permissions of a new file.</param>
    /// <param name="opened">Receives the file if the operation succeeds.</param>
    public FileOperation Open(string place, int flags, int mode, Action<HostedFile> opened)
    {
        if (CopyUp(place, OpenFlags.FollowsLink(flags), discards: (flags & OpenFlags.Truncate) != 0) is var refusal and not 0)
        {
            return FileOperation.Ends(refusal);
        }

        DiskNode? node = MachineFiles.Node(Machine, place);
        bool creates = (flags & OpenFlags.Create) != 0;
        int error = node is null && !creates ? ErrorNumber.NoSuchFile
            : node is not null && OpenFlags.CreatesNew(flags) ? ErrorNumber.FileExists
            : node is DiskInode && (flags & OpenFlags.Folder) != 0 ? ErrorNumber.NotDirectory
            : node?.LinkTarget is not null ? ErrorNumber.TooManyLinks
            : node is DiskInode { SpecialType: not null } ? ErrorNumber.NoSuchAddress
            : (node is null || OpenFlags.Writes(flags)) && IsReadOnly(place) ? ErrorNumber.ReadOnlyFileSystem
            : node is DiskDirectory && (creates || OpenFlags.Writes(flags)) ? ErrorNumber.IsDirectory
            : 0;
        if (error != 0)
        {
            return FileOperation.Ends(error);
        }

        if (node is DiskDirectory
            || (node is not null && (flags & OpenFlags.Truncate) == 0 && IsCached(DiskFaultKind.MetadataError, place)))
        {
            opened(Describe(place, node is DiskDirectory ? null : Disk.OpenCached(place), flags));
            return default;
        }

        (int, int)? creator = node is null ? Lower.Creator : null;
        return FileOperation.Waits(async () =>
        {
            HostedFile file = await OpenAsync(place, flags, mode, isNew: node is null);
            file.Inode!.Owner ??= creator;
            opened(file);
            return 0;
        });
    }

    public static FileOperation Close(HostedFile open) => FileOperation.Waits(async () => -await open.CloseAsync());

    /// <summary>The disk creates no file without a name. In /tmp, a name that survives a crash disturbs no program.</summary>
    public string UnnamedPlace() => $"tmp/#{Machine.World.Scheduler.Steps}";

    /// <summary>Checks the alignment that O_DIRECT requires. Returns an errno, or 0.</summary>
    public static int CheckAlignment(SeekableFile open, bool writes, long address, long count, long offset) =>
        (open.LibcFlags & OpenFlags.Direct) > 0 && (address | count | offset) % SectorBytes != 0 && (writes || offset < open.Length)
            ? ErrorNumber.InvalidArgument : 0;

    public FileOperation Read(HostedFile open, long offset, Memory<byte> buffer)
    {
        if (open is not { File: { } file, IsReadable: true })
        {
            return FileOperation.Ends(open.IsReadable ? ErrorNumber.IsDirectory : ErrorNumber.BadDescriptor);
        }

        return IsCached(DiskFaultKind.ReadError, open.Path)
            ? new(Accessed(Machine.Disk.ReadCached(open.Inode!, open.Path, offset, buffer.Span)), Work: null)
            : FileOperation.Waits(async () => Accessed(await file.ReadAsync(offset, buffer, CancellationToken.None)));

        int Accessed(int count)
        {
            if (count > 0)
            {
                Notify(open, InotifyMask.Accessed);
            }

            return count;
        }
    }

    /// <summary>Writes at the offset or, with O_APPEND, at the end of the file, to which it first moves the position.</summary>
    /// <param name="open">The file.</param>
    /// <param name="offset">Ignored with O_APPEND.</param>
    /// <param name="bytes">Must not change until the operation has ended.</param>
    /// <param name="mayBeShort">Whether a failed write that has extended the file returns its count, and the next write the error.</param>
    public FileOperation Write(HostedFile open, long offset, ReadOnlyMemory<byte> bytes, bool mayBeShort)
    {
        if (open is not { Inode: { } inode, IsWritable: true })
        {
            return FileOperation.Ends(ErrorNumber.BadDescriptor);
        }

        if (open.DeferredError is var deferred and not 0)
        {
            open.DeferredError = 0;
            return FileOperation.Ends(deferred);
        }

        program.Shared.Writers?.CheckWrite(Machine, open.Path);
        return FileOperation.Waits(async () =>
        {
            long written;
            using (open.Appends ? await AppendLockOf(inode).EnterAsync(CancellationToken.None) : null)
            {
                written = await WriteAsync(open, open.Appends ? open.Position = inode.Visible.Length : offset, bytes, mayBeShort);
            }

            Touch(inode);
            Notify(open, InotifyMask.Modified);
            return open.WritesThrough && await RunAsync(Flush(open)) is var error and < 0 ? error : written;
        });
    }

    /// <summary>Flushes a file together with its name (see <see cref="HostedFile.HasDurableName"/>), or the names of a folder.</summary>
    /// <param name="open">The file or folder.</param>
    /// <param name="range">The bytes that <c>msync</c> flushes; null for all.</param>
    public FileOperation Flush(HostedFile open, FileRange? range = null) => FileOperation.Waits(async () =>
    {
        if (open is not { File: SimulatedFile file, Inode: { } inode })
        {
            await FlushFolderAsync(open.Path);
            NodeOf(open)?.ModeChanges?.Latest.Flush();
            return 0;
        }

        if (inode.Unflushed.Count > 0 || !IsCached(DiskFaultKind.FailedFlush, open.Path))
        {
            await file.FlushAsync(range, CancellationToken.None);
        }

        inode.ModeChanges?.Latest.Flush();
        if (!open.HasDurableName)
        {
            // The file or its folder may have been renamed since the file was opened.
            await FlushFolderAsync(DiskPath.DirectoryOf(MachineFiles.CurrentPathOf(Machine, open) ?? open.Path));
            open.HasDurableName = true;
        }

        return 0;
    });

    /// <summary>Flushes all files and folders of the disk.</summary>
    public FileOperation FlushAll() => FileOperation.Waits(async () =>
    {
        List<(string Path, DiskInode Inode)> files = Machine.Disk.Image.Files();
        foreach ((string place, DiskInode inode) in files)
        {
            if (inode.Unflushed.Count > 0 && MachineFiles.Find(Machine, place) == inode)
            {
                await using SimulatedFile file = Disk.OpenCached(place);
                await file.FlushAsync(CancellationToken.None);
            }
        }

        foreach (string folder in Machine.Disk.Image.FoldersWithUnflushedNames())
        {
            await FlushFolderAsync(folder);
        }

        return 0;
    });

    public FileOperation Truncate(HostedFile open, long length) =>
        length < 0 || open is not { File: { } file, IsWritable: true } ? FileOperation.Ends(ErrorNumber.InvalidArgument)
        : FileOperation.Waits(async () =>
        {
            await file.SetLengthAsync(length, CancellationToken.None);
            Touch(open.Inode);
            Notify(open, InotifyMask.Modified);
            return 0;
        });

    /// <summary>Implements <c>fallocate</c>. It checks that the space is free, but does not reserve it.</summary>
    public FileOperation Allocate(HostedFile open, int mode, long offset, long length)
    {
        // File systems need not support punching holes or zeroing ranges, so programs expect that error.
        const int KeepsSize = 1;
        return offset < 0 || length <= 0 ? FileOperation.Ends(ErrorNumber.InvalidArgument)
            : open is not { File: { } file, IsWritable: true } ? FileOperation.Ends(ErrorNumber.BadDescriptor)
            : mode is not (0 or KeepsSize) ? FileOperation.Ends(ErrorNumber.NotSupported)
            : length - file.Length > Machine.Disk.Image.BytesFree - offset ? FileOperation.Ends(NoSpace())
            : mode == KeepsSize || offset + length <= file.Length ? default
            : Truncate(open, offset + length);

        int NoSpace()
        {
            program.Causes.OnDiskError(isFull: true);
            return ErrorNumber.NoSpace;
        }
    }

    private bool IsCached(DiskFaultKind error, string place) => UsesCaches && Machine.Disk.IsUndisturbed(error, place);

    private AsyncLock AppendLockOf(DiskInode inode) => _appends.TryGetValue(inode, out AsyncLock? known) ? known : _appends[inode] = new();

    private static HostedFile Describe(string place, SimulatedFile? file, int flags)
    {
        var open = new HostedFile(place, file, file?.Inode) { WritesThrough = (flags & OpenFlags.DataSync) != 0 };
        open.SetAccess(flags);
        return open;
    }

    private async ValueTask<HostedFile> OpenAsync(string place, int flags, int mode, bool isNew)
    {
        FileOpenMode how = OpenFlags.CreatesNew(flags) ? FileOpenMode.CreateNew
            : (flags & OpenFlags.Create) != 0 ? FileOpenMode.OpenOrCreate
            : FileOpenMode.Existing;
        await CopyUpParentAsync(place);
        var file = (SimulatedFile)await Disk.OpenAsync(place, how, CancellationToken.None);
        try
        {
            if ((flags & OpenFlags.Truncate) != 0 && file.Length > 0)
            {
                await file.SetLengthAsync(0, CancellationToken.None);
            }
        }
        catch (DiskException)
        {
            await file.DisposeAsync();
            throw;
        }

        if (isNew)
        {
            Initialize(file.Inode, mode);
            Notify(place, InotifyMask.Created);
        }
        else if ((flags & OpenFlags.Truncate) != 0)
        {
            Touch(file.Inode);
            Notify(place, InotifyMask.Modified);
        }

        return Describe(place, file, flags);
    }

    private async ValueTask<long> WriteAsync(HostedFile open, long offset, ReadOnlyMemory<byte> bytes, bool mayBeShort)
    {
        SparseBytes content = open.Inode!.Visible;
        long before = content.Length;
        try
        {
            await open.File!.WriteAsync(offset, bytes, CancellationToken.None);
            return bytes.Length;
        }
        catch (DiskException failure)
            when (mayBeShort && content.Length > Math.Max(before, offset) && content.Length <= offset + bytes.Length)
        {
            // A program that appends relies on the count: after an error it writes all its bytes again.
            open.DeferredError = Report(failure);
            return content.Length - offset;
        }
    }

    // A folder that exists only in the lower layer, or no longer, has nothing to flush.
    private async ValueTask FlushFolderAsync(string folder)
    {
        DiskImage image = Machine.Disk.Image;
        if (image.FindDirectory(folder) is not { } names
            || (names.Unflushed.Count == 0 && image.UnflushedNamesOf(folder) is [] && IsCached(DiskFaultKind.FailedDirectoryFlush, folder)))
        {
            return;
        }

        try
        {
            await Disk.FlushDirectoryAsync(folder, CancellationToken.None);
        }
        catch (DiskException failure) when (failure.Error == DiskError.NotFound)
        {
            // It was removed during the call.
        }
    }
}
