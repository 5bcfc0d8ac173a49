using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Files;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Creates, lists, renames and removes the names in folders.</summary>
internal static unsafe class FileNameHandlers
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
        !CallerPaths.TryResolve(source, followsLast: false, ref real, out string from)
            || !CallerPaths.TryResolve(target, followsLast: false, ref real, out string to) ? -1
            : Errno.Fail(!CallerPaths.Exists(from) ? ErrorNumber.NoSuchFile
                : CallerPaths.Exists(to) ? ErrorNumber.FileExists : ErrorNumber.NotSupported);

    public static int SymLink(byte* target, byte* path, ref bool real) =>
        CallerPaths.TryResolve(path, followsLast: false, ref real, out string place)
            ? CallerFiles.Run(Caller.Process!.Files.CreateSymbolicLink(place, Marshal.PtrToStringUTF8((nint)target)!)) : -1;

    public static int ReadLink(byte* path, byte* buffer, int length, ref bool real)
    {
        if (!CallerPaths.TryResolve(path, followsLast: false, ref real, out string place))
        {
            return -1;
        }

        string? target = CallerPaths.FindReal(place, followsLink: false) is { } file ? RealFiles.LinkAt(file.Path)
            : MachineFiles.Find(Caller.Process!.Machine, place)?.LinkTarget;
        if (target is null)
        {
            return Errno.Fail(CallerPaths.Exists(place) ? ErrorNumber.InvalidArgument : ErrorNumber.NoSuchFile);
        }

        byte[] bytes = System.Text.Encoding.UTF8.GetBytes(target);
        int count = Math.Min(bytes.Length, length);
        bytes.AsSpan(0, count).CopyTo(new Span<byte>(buffer, length));
        return count;
    }

    public static int MkDir(byte* path, int mode, ref bool real) =>
        CallerPaths.TryResolve(path, followsLast: false, ref real, out string place)
            ? CallerFiles.Run(Caller.Process!.Files.CreateFolder(place, mode & ~FileModes.Umask)) : -1;

    public static int Unlink(byte* path, ref bool real) =>
        CallerPaths.TryResolve(path, followsLast: false, ref real, out string place)
            ? CallerFiles.Run(Caller.Process!.Files.Unlink(place)) : -1;

    public static int Rename(byte* oldPath, byte* newPath, ref bool real) =>
        CallerPaths.TryResolve(oldPath, followsLast: false, ref real, out string source)
            && CallerPaths.TryResolve(newPath, followsLast: false, ref real, out string target)
            ? CallerFiles.Run(Caller.Process!.Files.Rename(source, target)) : -1;

    public static nint OpenDir(byte* path, ref bool real)
    {
        if (Caller.Process is null)
        {
            UsedInputs.Current?.AddListing(Marshal.PtrToStringUTF8((nint)path)!);
        }

        if (!CallerPaths.TryResolve(path, followsLast: true, ref real, out string place))
        {
            return 0;
        }

        HostedProcess process = Caller.Process!;
        if (!process.Files.IsFolder(place) && CallerPaths.FindReal(place, followsLink: true)?.Status.Type != NodeStatus.Folder)
        {
            Errno.Fail(CallerPaths.Exists(place) ? ErrorNumber.NotDirectory : ErrorNumber.NoSuchFile);
            return 0;
        }

        List<string> names = MachineFiles.List(process.Machine, place, process.Files.Lower.Names(place));
        return process.Descriptors.Add(new FolderListing(names, (nint)NativeMemory.Alloc(LongestName)));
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

        CallBuffers.PutText(name, (byte*)found.NameBuffer, LongestName);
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
}
