using System.Runtime.InteropServices;
using SimGraph.Hosting.Files;
using SimGraph.Hosting.Processes;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const int LongestName = 1024;

    /// <summary>The result of <c>stat</c>.</summary>
    public struct FileStatus
    {
        public int Flags;
        public int Mode;
        public uint Uid;
        public uint Gid;
        public long Size;
        public long ATime;
        public long ATimeNsec;
        public long MTime;
        public long MTimeNsec;
        public long CTime;
        public long CTimeNsec;
        public long BirthTime;
        public long BirthTimeNsec;
        public long Dev;
        public long RDev;
        public long Ino;
        public uint UserFlags;
    }

    /// <summary>The result of <c>readdir</c>. The name is valid until the next call.</summary>
    public struct DirectoryEntry
    {
        public byte* Name;
        public int NameLength;
        public int InodeType;
    }

    public static int FStat(nint descriptor, FileStatus* status, ref bool real) =>
        File(descriptor, ref real) is { } file ? FillStatus(Caller!.Machine, file.Inode, status) : 0;

    public static int Stat(byte* path, FileStatus* status, ref bool real) => SimulatedPath(path, ref real) is not { } place ? 0
        : Caller!.Faults.FailsStat(Caller.Machine, place) ? Fail(ErrorNumber.InputOutput)
        : FillStatus(Caller.Machine, MachineFiles.Find(Caller.Machine, place), status);

    public static int LStat(byte* path, FileStatus* status, ref bool real) => Stat(path, status, ref real);

    public static int Access(byte* path, int mode, ref bool real)
    {
        _ = SimulatedPath(path, ref real);
        return 0;
    }

    public static int ChMod(byte* path, int mode, ref bool real) =>
        Changed(path, ref real) is not { } place || MachineFiles.Exists(Caller!.Machine, place) ? 0 : Fail(MissingPathError(path));

    /// <summary>The disk has no hard links. The framework then copies the file.</summary>
    public static int Link(byte* source, byte* target, ref bool real) => Changed(target, ref real) is not { } place ? 0
        : Fail(Exists(place) ? ErrorNumber.FileExists : ErrorNumber.NotSupported);

    public static int MkDir(byte* path, int mode, ref bool real)
    {
        if (Changed(path, ref real) is not { } place)
        {
            return 0;
        }

        // The disk also creates missing parents. Only the outermost new folder can have a watched parent.
        string outermost = place;
        while (Path.GetDirectoryName(outermost) is { } parent && !Exists(parent))
        {
            outermost = parent;
        }

        int error = Exists(place) ? ErrorNumber.FileExists : Caller!.Disk.Wait((disk, token) => disk.CreateDirectoryAsync(place, token));
        if (error != 0)
        {
            return Fail(error);
        }

        Notify(outermost, FileChanges.Created | FileChanges.IsFolder);
        return 0;
    }

    public static int Unlink(byte* path, ref bool real)
    {
        if (Changed(path, ref real) is not { } place)
        {
            return 0;
        }

        int error = MachineFiles.Find(Caller!.Machine, place) is null ? MissingPathError(path)
            : Caller.Disk.Wait((disk, token) => disk.DeleteAsync(place, token));
        if (error != 0)
        {
            return Fail(error);
        }

        Notify(place, FileChanges.Deleted);
        return 0;
    }

    public static int Rename(byte* oldPath, byte* newPath, ref bool real)
    {
        if (Changed(oldPath, ref real) is not { } source)
        {
            return 0;
        }

        string target = MachineFiles.PathOf(Marshal.PtrToStringUTF8((nint)newPath)!);
        bool isFolder = MachineFiles.IsFolder(Caller!.Machine, source) && !IsReal($"/{source}");
        int error = !isFolder && MachineFiles.Find(Caller.Machine, source) is null ? MissingPathError(oldPath)
            : target.StartsWith($"{source}/", StringComparison.Ordinal) ? ErrorNumber.InvalidArgument
            : Move(source, target, isFolder);
        if (error != 0)
        {
            return Fail(error);
        }

        // The cookie pairs the two events. No two renames end in the same step.
        int cookie = (int)Caller.Machine.World.Scheduler.Steps;
        FileChanges kind = isFolder ? FileChanges.IsFolder : FileChanges.None;
        Notify(source, FileChanges.MovedFrom | kind, cookie);
        Notify(target, FileChanges.MovedTo | kind, cookie);
        return 0;
    }

    public static nint OpenDir(byte* path, ref bool real)
    {
        bool isRoot = Caller is not null && MachineFiles.PathOf(Marshal.PtrToStringUTF8((nint)path)!).Length == 0;
        if ((isRoot ? string.Empty : SimulatedPath(path, ref real)) is not { } place)
        {
            return 0;
        }

        HostedProcess process = Caller!;
        if (!isRoot && !MachineFiles.IsFolder(process.Machine, place))
        {
            Fail(ErrorNumber.NotDirectory);
            return 0;
        }

        return process.Descriptors.Add(
            new FolderListing(MachineFiles.List(process.Machine, place, RealNames($"/{place}")), (nint)NativeMemory.Alloc(LongestName)));
    }

    public static int ReadDir(nint listing, DirectoryEntry* entry, ref bool real)
    {
        // Makes the framework call lstat, which covers both file systems.
        const int UnknownType = 0;
        if (Caller?.Descriptors.Listing(listing) is not { } found)
        {
            real = true;
            return 0;
        }

        *entry = default;
        if (!found.TryTake(out string name))
        {
            return -1;
        }

        PutText(name, (byte*)found.NameBuffer, LongestName);
        *entry = new DirectoryEntry
        {
            Name = (byte*)found.NameBuffer,
            NameLength = System.Text.Encoding.UTF8.GetByteCount(name),
            InodeType = UnknownType,
        };
        return 0;
    }

    public static int CloseDir(nint listing, ref bool real)
    {
        if (Caller?.Descriptors.Listing(listing) is not { } found)
        {
            real = true;
            return 0;
        }

        Caller.Descriptors.Remove(listing, out _);
        NativeMemory.Free((void*)found.NameBuffer);
        return 0;
    }

    private static int Move(string source, string target, bool isFolder)
    {
        DiskCalls calls = Caller!.Disk;
        string parent = Path.GetDirectoryName(target) ?? string.Empty;
        bool isOnlyReal = parent.Length > 0 && !MachineFiles.Exists(Caller.Machine, parent) && IsReal($"/{parent}");
        int error = isOnlyReal ? calls.Wait((disk, token) => disk.CreateDirectoryAsync(parent, token)) : 0;
        return error != 0 ? error
            : isFolder ? calls.MoveFolder(source, target)
            : calls.Wait((disk, token) => disk.RenameAsync(source, target, token));
    }

    private static string[] RealNames(string folder) => Unsimulated<string[]>(() =>
    {
        var all = new EnumerationOptions { AttributesToSkip = FileAttributes.None, IgnoreInaccessible = true };
        return Directory.Exists(folder) ? [.. new DirectoryInfo(folder).GetFileSystemInfos("*", all).Select(entry => entry.Name)] : [];
    });

    private static bool Exists(string place) => MachineFiles.Exists(Caller!.Machine, place) || IsReal($"/{place}");

    /// <summary>Returns the path on the simulated disk, or null if the real file system handles the call.</summary>
    private static string? SimulatedPath(byte* path, ref bool real)
    {
        if (Caller is { } process
            && MachineFiles.PathOf(Marshal.PtrToStringUTF8((nint)path)!) is var place
            && MachineFiles.Exists(process.Machine, place))
        {
            return place;
        }

        real = true;
        return null;
    }

    /// <summary>
    /// Returns the simulated path for a call that modifies it, or null for the simulator's own calls. Programs never modify real files.
    /// </summary>
    private static string? Changed(byte* path, ref bool real)
    {
        real = Caller is null;
        return real ? null : MachineFiles.PathOf(Marshal.PtrToStringUTF8((nint)path)!);
    }

    private static int MissingPathError(byte* path) =>
        IsReal(Marshal.PtrToStringUTF8((nint)path)!) ? ErrorNumber.ReadOnlyFileSystem : ErrorNumber.NoSuchFile;

    private static int FillStatus(Machine machine, DiskInode? file, FileStatus* status)
    {
        const int HasBirthTime = 1;
        const int FolderMode = 0x41FF;
        const int FileMode = 0x81B6;

        // The disk model records only the write time. The other times are the start of the run.
        DateTimeOffset written = file?.WrittenAt ?? machine.World.Options.Start;
        long time = machine.World.Options.Start.ToUnixTimeSeconds();
        *status = new FileStatus
        {
            Flags = HasBirthTime,
            Mode = file is null ? FolderMode : FileMode,
            Size = file?.Visible.Length ?? 0,
            ATime = time,
            MTime = written.ToUnixTimeSeconds(),
            MTimeNsec = written.UtcTicks % TimeSpan.TicksPerSecond * NanosecondsPerTick,
            CTime = time,
            BirthTime = time,
            Dev = machine.Index,
            Ino = file?.Id ?? 0,
        };
        return 0;
    }
}
