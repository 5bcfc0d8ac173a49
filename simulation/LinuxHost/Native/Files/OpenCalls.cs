using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that open files.</summary>
internal static class OpenCalls
{
    // The flags that F_GETFL does not report.
    private const int Momentary = OpenFlags.Create | OpenFlags.Exclusive | OpenFlags.Truncate | OpenFlags.CloseOnExecute;

    public static void Register(CallTable table)
    {
        const int Creates = OpenFlags.WriteOnly | OpenFlags.Create | OpenFlags.Truncate;
        table.AddBlocking("open", static call => OpenAsync(call, NativeFiles.WorkingFolder, call.A, (int)call.B, (int)call.C));
        table.AddBlocking("openat", static call => OpenAsync(call, call.A, call.B, (int)call.C, (int)call.D));
        table.AddBlocking("creat", static call => OpenAsync(call, NativeFiles.WorkingFolder, call.A, Creates, (int)call.B));
        table.Add("memfd_create", CreateMemory);
    }

    /// <summary>Opens a place without giving it a descriptor. Returns the file, or an errno.</summary>
    public static async ValueTask<(OpenFile? File, int Error)> OpenAsync(NativeProgram program, string place, int flags, int mode)
    {
        NativeFiles files = NativeFiles.Of(program);
        bool isSimulated = MachineFiles.Exists(program.Machine, place);
        if (!isSimulated && files.Lower.Find(place) is { } lower && !(lower.Real is not null && OpenFlags.Writes(flags)))
        {
            return OpenLower(program, place, lower, flags);
        }

        if (!isSimulated && (flags & OpenFlags.Create) != 0 && SystemFiles.IsKernels(place))
        {
            if (!MemoryFiles.Covers(place))
            {
                return (null, ErrorNumber.AccessDenied);
            }

            MemoryNode node = files.Memory.Create(mode);
            files.Memory.Link(node, place);
            return (WithFlags(files.Memory.Open(place, node), flags), 0);
        }

        HostedFile? file = null;
        long result = await program.Files.RunAsync(program.Files.Open(place, flags, mode, opened => file = opened));
        if (file?.Inode is { } inode && (flags & OpenFlags.Truncate) != 0)
        {
            files.Views.Of(inode)?.Load(0, 0);
        }

        return result < 0 ? (null, (int)-result) : (WithFlags(file!, flags), 0);
    }

    private static async ValueTask<long> OpenAsync(SystemCall call, long folder, long address, int flags, int mode)
    {
        const int OfPaths = OpenFlags.PathOnly | OpenFlags.Folder | OpenFlags.NoFollow | OpenFlags.CloseOnExecute;
        flags &= (flags & OpenFlags.PathOnly) != 0 ? OfPaths : ~0;
        string path = call.Thread.ReadText(address);
        Target target = NativeFiles.At(call, folder, path, OpenFlags.FollowsLink(flags));
        if (target.Error != 0 || (path.EndsWith('/') && (flags & OpenFlags.Create) != 0))
        {
            return -(target.Error != 0 ? target.Error : ErrorNumber.IsDirectory);
        }

        if (IsForLoader(call, path, target.Place, flags))
        {
            return call.Program.Command.Image is null ? SystemCall.Real
                : call.Thread.Inject("open", call.Thread.Stage(NativeFiles.Of(call.Program).Lower.PrepareRealOpen(target.Place)), flags);
        }

        if (call.Process.Descriptors.IsFull)
        {
            return -ErrorNumber.TooManyOpenFiles;
        }

        if (MachineFiles.Find(call.Program.Machine, target.Place) is { SpecialType: NodeStatus.Pipe } pipe
            && !OpenFlags.CreatesNew(flags) && (flags & (OpenFlags.Folder | OpenFlags.PathOnly)) == 0)
        {
            return await NamedPipe.Of(call.Program, pipe).OpenAsync(call, flags);
        }

        mode &= ~call.Process.Umask;
        (OpenFile? file, int error) = (flags & OpenFlags.Unnamed) != 0 ? await OpenUnnamedAsync(call, target, flags, mode)
            : await OpenAsync(call.Program, target.Place, flags, mode);
        (file as SeekableFile)?.DescriptorClosed = NativeFiles.Of(call.Program).Locks.OnClose;
        WatchCalls.OnOpened(call.Program.Files, file);
        return file is null ? -error : call.Process.Descriptors.Add(file, (flags & OpenFlags.CloseOnExecute) != 0);
    }

    // The loader only reads, maps and closes a library. With a real descriptor, none of these calls stops the process.
    private static bool IsForLoader(SystemCall call, string path, string place, int flags) =>
        flags == OpenFlags.CloseOnExecute && !RandomDevice.IsIn(place) && path.StartsWith('/')
        && (path.EndsWith(".so", StringComparison.Ordinal) || path.Contains(".so.", StringComparison.Ordinal)
            || path.StartsWith("/usr/lib/locale/", StringComparison.Ordinal))
        && !MachineFiles.Exists(call.Program.Machine, place)
        && NativeFiles.Of(call.Program).Lower.Find(place) is { IsFolder: false, Real: { } identity }
        && (call.Program.Command.Image is not null
            || (RealFiles.StatusOf(path, followsLink: true) is { } real && (real.Device, real.Inode) == identity));

    private static async ValueTask<(OpenFile? File, int Error)> OpenUnnamedAsync(SystemCall call, Target folder, int flags, int mode)
    {
        if (NativeFiles.Of(call.Program).StatusOf(folder)?.Type is not NodeStatus.Folder and var type)
        {
            return (null, type is null ? ErrorNumber.NoSuchFile : ErrorNumber.NotDirectory);
        }

        string place = $"{call.Program.Files.UnnamedPlace()}-{call.Thread.Id}";
        var opened = await OpenAsync(call.Program, place, (flags & ~(OpenFlags.Unnamed | OpenFlags.Folder)) | OpenFlags.Create, mode);
        await call.RunAsync(call.Program.Files.Unlink(place));
        return opened;
    }

    private static (OpenFile? File, int Error) OpenLower(NativeProgram program, string place, LowerNode node, int flags)
    {
        bool isReadOnly = node.Status.Mode == (NodeStatus.Regular | SystemFiles.ReadOnly);
        int error = OpenFlags.CreatesNew(flags) ? ErrorNumber.FileExists
            : node.IsFolder ? (OpenFlags.Writes(flags) || (flags & OpenFlags.Create) != 0 ? ErrorNumber.IsDirectory : 0)
            : (flags & OpenFlags.Folder) != 0 ? ErrorNumber.NotDirectory
            : node.Open is null ? ErrorNumber.TooManyLinks
            : OpenFlags.Writes(flags) && isReadOnly ? ErrorNumber.ReadOnlyFileSystem
            : node.Real is not null && !RealFiles.IsReadable(program.Files.Lower.RealPathOf(place)!) ? ErrorNumber.AccessDenied
            : 0;
        if (error != 0)
        {
            return (null, error);
        }

        OpenFile file = node.Open?.Invoke() ?? new HostedFile(place, file: null, inode: null);
        if (file is MemoryFile memory && (flags & OpenFlags.Truncate) != 0)
        {
            memory.Resize(0);
        }

        // A file that was open already keeps its flags.
        return (file is SeekableFile { References: 1 } seekable ? WithFlags(seekable, flags) : file, 0);
    }

    private static SeekableFile WithFlags(SeekableFile file, int flags)
    {
        file.SetAccess(flags);
        (file.LibcFlags, file.IsNonBlocking) = (flags & ~Momentary, (flags & OpenFlags.NonBlocking) != 0);
        return file;
    }

    private static long CreateMemory(SystemCall call)
    {
        const int ClosesOnExec = 1;
        MemoryFiles memory = NativeFiles.Of(call.Program).Memory;
        MemoryFile file = memory.Open($"memfd:{call.Thread.ReadText(call.A)}", memory.Create(NodeStatus.AllPermissions));
        return call.Process.Descriptors.Add(WithFlags(file, OpenFlags.ReadWrite), (call.B & ClosesOnExec) != 0);
    }
}
