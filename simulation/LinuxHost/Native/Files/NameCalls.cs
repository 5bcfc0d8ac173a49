using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that create, rename and remove names.</summary>
internal static class NameCalls
{
    private const int Here = NativeFiles.WorkingFolder, NoFollow = NativeFiles.NoFollow;
    private const int RemovesFolder = 0x200, Follows = 0x400, NoReplace = 1;

    public static void Register(CallTable table)
    {
        Add("mkdir", static call => CreateFolder(call, Name(call, Here, call.A), call.B));
        Add("mkdirat", static call => CreateFolder(call, Name(call, call.A, call.B), call.C));
        Add("mknod", static call => CreateNode(call, Name(call, Here, call.A), mode: (int)call.B));
        Add("mknodat", static call => CreateNode(call, Name(call, call.A, call.B), mode: (int)call.C));
        Add("rmdir", static call => Remove(call, Here, call.A, RemovesFolder));
        Add("unlink", static call => Remove(call, Here, call.A, 0));
        Add("unlinkat", static call => Remove(call, call.A, call.B, (int)call.C));
        Add("rename", static call => Rename(call, Name(call, Here, call.A), Name(call, Here, call.B), 0));
        Add("renameat", static call => Rename(call, Name(call, call.A, call.B), Name(call, call.C, call.D), 0));
        Add("renameat2", static call => Rename(call, Name(call, call.A, call.B), Name(call, call.C, call.D), (int)call.E));
        Add("link", static call => Link(call, Name(call, Here, call.A), Name(call, Here, call.B)));
        Add("linkat", static call =>
            Link(call, NativeFiles.At(call, call.A, call.B, (call.E & Follows) != 0 ? 0 : NoFollow), Name(call, call.C, call.D)));
        Add("symlink", static call => CreateSymbolicLink(call, Name(call, Here, call.B)));
        Add("symlinkat", static call => CreateSymbolicLink(call, Name(call, call.B, call.C)));
        table.Add("readlink", static call => ReadLink(call, Name(call, Here, call.A), call.B, (int)call.C));
        table.Add("readlinkat", static call => ReadLink(call, Name(call, call.A, call.B), call.C, (int)call.D));

        void Add(string name, Func<SystemCall, FileOperation> handler) => table.AddBlocking(name, call => call.RunAsync(handler(call)));
    }

    private static Target Name(SystemCall call, long folder, long address) => NativeFiles.At(call, folder, address, NoFollow);

    private static FileOperation CreateFolder(SystemCall call, Target folder, long mode) =>
        CheckNew(call, folder) ?? call.Program.Files.CreateFolder(folder.Place, (int)mode & ~call.Process.Umask);

    private static FileOperation CreateSymbolicLink(SystemCall call, Target link) =>
        CheckNew(call, link) ?? call.Program.Files.CreateSymbolicLink(link.Place, call.Thread.ReadText(call.A));

    private static FileOperation CreateNode(SystemCall call, Target name, int mode)
    {
        int permissions = mode & ~call.Process.Umask;
        return CheckNew(call, name) ?? (mode & NodeStatus.TypeBits) switch
        {
            0 or NodeStatus.Regular => call.Program.Files.CreateNode(name.Place, specialType: null, permissions),
            (NodeStatus.Pipe or NodeStatus.Socket) and int type => call.Program.Files.CreateNode(name.Place, type, permissions),
            _ => FileOperation.Ends(ErrorNumber.NotPermitted),
        };
    }

    // Returns the failure, or null if the simulated disk decides.
    private static FileOperation? CheckNew(SystemCall call, Target name) => name.Error != 0 ? FileOperation.Ends(name.Error)
        : call.Program.Files.Exists(name.Place) ? FileOperation.Ends(ErrorNumber.FileExists)
        : MemoryFiles.Covers(name.Place) ? new FileOperation(call.Program.Refuse(call, "in /dev/shm"), Work: null)
        : SystemFiles.IsKernels(name.Place) ? FileOperation.Ends(ErrorNumber.AccessDenied)
        : null;

    private static FileOperation Remove(SystemCall call, long folder, long address, int flags)
    {
        string path = call.Thread.ReadText(address);
        Target name = NativeFiles.At(call, folder, path, followsLast: false);
        NativeFiles files = NativeFiles.Of(call.Program);
        return (flags & ~RemovesFolder) != 0 ? FileOperation.Ends(ErrorNumber.InvalidArgument)
            : name.Error != 0 ? FileOperation.Ends(name.Error)
            : files.StatusOf(name) is not { } status ? FileOperation.Ends(ErrorNumber.NoSuchFile)
            : (status.Type == NodeStatus.Folder) != (flags != 0)
                ? FileOperation.Ends(flags != 0 ? ErrorNumber.NotDirectory : ErrorNumber.IsDirectory)
            : flags == 0 && MemoryFiles.Covers(name.Place) ? FileOperation.Ends(files.Memory.Unlink(name.Place))
            : flags == 0 ? call.Program.Files.Unlink(name.Place)
            : Path.GetFileName(path.TrimEnd('/')) == "." ? FileOperation.Ends(ErrorNumber.InvalidArgument)
            : RemoveFolder(call, name.Place);
    }

    private static FileOperation Rename(SystemCall call, Target source, Target target, int flags)
    {
        FileOverlay files = call.Program.Files;
        MemoryFiles memory = NativeFiles.Of(call.Program).Memory;

        // File systems need not support RENAME_EXCHANGE, so programs expect this error.
        int error = (flags & ~NoReplace) != 0 ? ErrorNumber.InvalidArgument
            : CheckPair(files, source, target, mayReplace: flags == 0);
        if (error != 0 || memory.Named(source.Place) is not { } node)
        {
            return error != 0 ? FileOperation.Ends(error)
                : files.IsFolder(source.Place) ? MoveFolder(call, source.Place, target.Place)
                : files.Rename(source.Place, target.Place);
        }

        memory.Link(node, target.Place);
        return FileOperation.Ends(source.Place == target.Place ? 0 : memory.Unlink(source.Place));
    }

    private static FileOperation RemoveFolder(SystemCall call, string place) => FileOperation.Waits(async () =>
    {
        long result = await call.RunAsync(call.Program.Files.RemoveFolder(place));
        if (result == 0)
        {
            MovePaths(call.Program, place, RemovedFolders.PlaceOf(place));
        }

        return result;
    });

    private static FileOperation MoveFolder(SystemCall call, string source, string target) => FileOperation.Waits(async () =>
    {
        long result = await call.RunAsync(call.Program.Files.Rename(source, target));
        if (result == 0 && source != target)
        {
            MovePaths(call.Program, target, RemovedFolders.PlaceOf(target));
            MovePaths(call.Program, source, target);
        }

        return result;
    });

    // Open files and working folders are known by their paths, which must follow the folder.
    private static void MovePaths(NativeProgram program, string source, string target)
    {
        foreach (NativeProcess process in program.Processes)
        {
            process.WorkingFolder = MachineFiles.Decode($"/{Moved(MachineFiles.PathOf(process.WorkingFolder))}");
            foreach (HostedFile file in process.Descriptors.Numbers().Select(process.Descriptors.Get<HostedFile>).OfType<HostedFile>())
            {
                file.Path = Moved(file.Path);
            }
        }

        string Moved(string place) =>
            $"{place}/".StartsWith($"{source}/", StringComparison.Ordinal) ? target + place[source.Length..] : place;
    }

    private static FileOperation Link(SystemCall call, Target source, Target target)
    {
        MemoryFiles memory = NativeFiles.Of(call.Program).Memory;
        int error = CheckPair(call.Program.Files, source, target, mayReplace: false);
        if (error != 0 || memory.Named(source.Place) is not { } node)
        {
            return error != 0 ? FileOperation.Ends(error) : call.Program.Files.CreateHardLink(source.Place, target.Place);
        }

        memory.Link(node, target.Place);
        return default;
    }

    private static int CheckPair(FileOverlay files, Target source, Target target, bool mayReplace) =>
        source.Error != 0 ? source.Error
        : target.Error != 0 ? target.Error
        : !files.Exists(source.Place) ? ErrorNumber.NoSuchFile
        : !mayReplace && files.Exists(target.Place) ? ErrorNumber.FileExists
        : (MemoryFiles.Covers(source.Place) ? !MemoryFiles.Covers(target.Place) : SystemFiles.IsKernels(target.Place))
            ? ErrorNumber.CrossDevice
        : 0;

    private static long ReadLink(SystemCall call, Target link, long address, int length)
    {
        if (length <= 0 || link.Error != 0)
        {
            return -(length <= 0 ? ErrorNumber.InvalidArgument : link.Error);
        }

        NativeFiles files = NativeFiles.Of(call.Program);
        if ((files.NodeOf(link) is { } node ? node.LinkTarget : files.Lower.LinkAt(link.Place)) is not { } target)
        {
            return -(call.Program.Files.Exists(link.Place) ? ErrorNumber.InvalidArgument : ErrorNumber.NoSuchFile);
        }

        byte[] bytes = Encoding.UTF8.GetBytes(target);
        int count = Math.Min(bytes.Length, length);
        call.Thread.Write(address, bytes.AsSpan(0, count));
        return count;
    }
}
