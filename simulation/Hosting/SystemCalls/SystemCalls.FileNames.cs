using System.Runtime.InteropServices;
using SimGraph.Hosting.Files;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Processes;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private const int LongestName = 1024;

    /// <summary>The result of <c>readdir</c>. The name is valid until the next call.</summary>
    public struct DirectoryEntry
    {
        public byte* Name;
        public int NameLength;
        public int InodeType;
    }

    /// <summary>A .NET program has no hard links. The framework then copies the file.</summary>
    public static int Link(byte* source, byte* target, ref bool real) =>
        !TryResolve(source, followsLast: false, ref real, out string from)
            || !TryResolve(target, followsLast: false, ref real, out string to) ? -1
            : Fail(!Exists(from) ? ErrorNumber.NoSuchFile : Exists(to) ? ErrorNumber.FileExists : ErrorNumber.NotSupported);

    public static int SymLink(byte* target, byte* path, ref bool real) =>
        TryResolve(path, followsLast: false, ref real, out string place)
            ? Run(Caller.Process!.Files.CreateSymbolicLink(place, Marshal.PtrToStringUTF8((nint)target)!)) : -1;

    public static int ReadLink(byte* path, byte* buffer, int length, ref bool real)
    {
        if (!TryResolve(path, followsLast: false, ref real, out string place))
        {
            return -1;
        }

        if (MachineFiles.Find(Caller.Process!.Machine, place)?.LinkTarget is not { } target)
        {
            real = !MachineFiles.Exists(Caller.Process.Machine, place) && !IsRedirected(path, place);
            return real ? 0 : Fail(Exists(place) ? ErrorNumber.InvalidArgument : ErrorNumber.NoSuchFile);
        }

        byte[] bytes = System.Text.Encoding.UTF8.GetBytes(target);
        int count = Math.Min(bytes.Length, length);
        bytes.AsSpan(0, count).CopyTo(new Span<byte>(buffer, length));
        return count;
    }

    public static int MkDir(byte* path, int mode, ref bool real) =>
        TryResolve(path, followsLast: false, ref real, out string place) ? Run(Caller.Process!.Files.CreateFolder(place, mode & ~Umask)) : -1;

    public static int Unlink(byte* path, ref bool real) =>
        TryResolve(path, followsLast: false, ref real, out string place) ? Run(Caller.Process!.Files.Unlink(place)) : -1;

    public static int Rename(byte* oldPath, byte* newPath, ref bool real) =>
        TryResolve(oldPath, followsLast: false, ref real, out string source)
            && TryResolve(newPath, followsLast: false, ref real, out string target) ? Run(Caller.Process!.Files.Rename(source, target)) : -1;

    public static nint OpenDir(byte* path, ref bool real)
    {
        if (!TryResolve(path, followsLast: true, ref real, out string place))
        {
            return 0;
        }

        HostedProcess process = Caller.Process!;
        real = place.Length > 0 && !MachineFiles.Exists(process.Machine, place) && !IsRedirected(path, place);
        if (real)
        {
            return 0;
        }

        if (!Exists(place) || MachineFiles.Find(process.Machine, place) is not null)
        {
            Fail(Exists(place) ? ErrorNumber.NotDirectory : ErrorNumber.NoSuchFile);
            return 0;
        }

        IEnumerable<string> lower = RealNames($"/{place}").Where(name => !IsDeletedCopy(MachineFiles.PathOf($"/{place}/{name}")));
        return process.Descriptors.Add(
            new FolderListing(MachineFiles.List(process.Machine, place, lower), (nint)NativeMemory.Alloc(LongestName)));
    }

    public static int ReadDir(nint listing, DirectoryEntry* entry, ref bool real)
    {
        // Makes the framework call lstat, which covers both file systems.
        const int UnknownType = 0;
        if (Caller.Process?.Descriptors.Listing(listing) is not { } found)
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
        if (Caller.Process?.Descriptors.Listing(listing) is not { } found)
        {
            real = true;
            return 0;
        }

        Caller.Process.Descriptors.Remove(listing, out _);
        NativeMemory.Free((void*)found.NameBuffer);
        return 0;
    }

    private static string[] RealNames(string folder) => Caller.Unsimulated<string[]>(() =>
    {
        var all = new EnumerationOptions { AttributesToSkip = FileAttributes.None, IgnoreInaccessible = true };
        return Directory.Exists(folder) ? [.. new DirectoryInfo(folder).GetFileSystemInfos("*", all).Select(entry => entry.Name)] : [];
    });

    private static bool IsDeletedCopy(string place) => ReplacedFiles.Hides(Caller.Process!.Machine, place) && !Exists(place);

    private static bool Exists(string place) => Caller.Process!.Files.Exists(place);

    /// <summary>Returns the path on the simulated disk, or null if the real file system handles the call.</summary>
    private static string? SimulatedPath(byte* path, ref bool real)
    {
        if (Caller.Process is { } process
            && MachineFiles.Resolve(process.Machine, Marshal.PtrToStringUTF8((nint)path)!, followsLast: true, out string place) == 0
            && MachineFiles.Exists(process.Machine, place))
        {
            return place;
        }

        real = true;
        return null;
    }

    /// <summary>
    /// Finds the place of a path on the simulated disk. Returns false for the simulator's own calls, or after setting the errno.
    /// </summary>
    private static bool TryResolve(byte* path, bool followsLast, ref bool real, out string place)
    {
        place = string.Empty;
        real = Caller.Process is null;
        int error = real ? 0 : MachineFiles.Resolve(Caller.Process!.Machine, Marshal.PtrToStringUTF8((nint)path)!, followsLast, out place);
        return !real && (error == 0 || Fail(error) == 0);
    }

    /// <summary>Whether the real system would take the path to another place, because of a simulated link or working folder.</summary>
    private static bool IsRedirected(byte* path, string place) =>
        *path != '/' || MachineFiles.PathOf(Marshal.PtrToStringUTF8((nint)path)!) != place;
}
