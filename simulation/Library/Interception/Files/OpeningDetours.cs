// A real file that a run opens for reading keeps its real handle. Reading it takes no time and leaves no trace, because .NET reads some
// files only in the first run of a process. A real file that a run changes is first copied to the simulated disk.

using System.Text;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Files.FileCalls;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Opens the files of a machine's disk.</summary>
internal static class OpeningDetours
{
    private const int SharedLock = 1, ExclusiveLock = 2, KeepsSize = 1;

    private static InterceptedRun Current => InterceptedRun.Current;

    private static bool TakesLocks => !(AppContext.TryGetSwitch("System.IO.DisableFileLocking", out bool isDisabled) ? isDisabled
        : Environment.GetEnvironmentVariable("DOTNET_SYSTEM_IO_DISABLEFILELOCKING")?.ToUpperInvariant() is "1" or "TRUE");

    /// <summary>Opens a file without a lock, as the native function does.</summary>
    public static OpenedFile OpenUnlocked(string path, int flags, int mode)
    {
        Check(Resolve(path, flags, out string place), path);
        return OpenPlace(path, place, flags, mode);
    }

    [Replaces(FileDetours.HandleType, "Open")]
    public static SafeFileHandle Open(
        string path, FileMode mode, FileAccess access, FileShare share, FileOptions options, long preallocation, UnixFileMode? permissions)
    {
        Current.World.Trace.Secrets?.AddFile(path);
        int flags = (access == FileAccess.Read ? 0 : access == FileAccess.Write ? OpenFlags.WriteOnly : OpenFlags.ReadWrite)
            | (mode is FileMode.Open or FileMode.Truncate ? 0 : OpenFlags.Create) | (mode == FileMode.CreateNew ? OpenFlags.Exclusive : 0)
            | (options.HasFlag(FileOptions.WriteThrough) ? OpenFlags.DataSync : 0);
        if (Resolve(path, flags, out string place) is var error and not 0)
        {
            Exception failure = ExceptionOf(error == ErrorNumber.IsDirectory ? ErrorNumber.AccessDenied : error, path);
            CountOpening(path, failure);
            throw failure;
        }

        bool deletes = options.HasFlag(FileOptions.DeleteOnClose);
        if (access == FileAccess.Read && !deletes && !KernelTexts.IsOfKernel(place) && !MachineFiles.Exists(Current.Process.Machine, place)
            && Overlay.Lower.Describe(place) is { Status.Type: NodeStatus.Regular } real)
        {
            return OpenReal(new(Current.Process.Program, new HostedFile(place, file: null, inode: null), path), real.RealPath, share);
        }

        OpenedFile open = OpenPlace(path, place, flags, (int?)permissions ?? Permissions);
        SafeFileHandle handle = FileDetours.HandleOf(open);
        try
        {
            Prepare(open, mode, share, preallocation);
        }
        catch (IOException)
        {
            handle.Dispose();
            throw;
        }

        // The previous owner of such a lock file may have deleted it meanwhile.
        if (deletes && share == FileShare.None && mode == FileMode.OpenOrCreate && StatusOf(path)?.Number != open.Status?.Number)
        {
            handle.Dispose();
            return Open(path, mode, access, share, options, preallocation, permissions);
        }

        open.Options = options;
        return handle;
    }

    [Replaces("System.IO.File", "OpenNullHandle")]
    private static SafeFileHandle OpenNull() =>
        FileDetours.HandleOf(OpenPlace($"/{MemoryDevices.Null}", MemoryDevices.Null, OpenFlags.ReadWrite, Permissions));

    // Only the first run executes a static constructor for the real process, so that takes no lock.
    private static SafeFileHandle OpenReal(OpenedFile open, string realPath, FileShare share)
    {
        int held = TakesLocks && !StaticFields.IsInSharedInitializer ? LockFor(share) : 0;
        Exception? failure = held == 0 || open.Program.Shared.Locks.TryChange(open.Program, open.File, held, namesCaller: false) ? null
            : ExceptionOf(ErrorNumber.TryAgain, open.Path);
        CountOpening(open.Path, failure);
        try
        {
            return failure is null ? FileDetours.OpenReal(open, realPath, held) : throw failure;
        }
        catch (UnauthorizedAccessException)
        {
            open.Program.Shared.Locks.Release(open.File);
            throw;
        }
    }

    // As on Linux, only FileShare.None takes an exclusive lock.
    private static int LockFor(FileShare share) => share == FileShare.None ? ExclusiveLock : SharedLock;

    private static int Resolve(string path, int flags, out string place)
    {
        // No file can be created before a slash, even if that is in the target of a link.
        bool creates = (flags & OpenFlags.Create) != 0, follows = OpenFlags.FollowsLink(flags);
        string last = creates && follows ? PathCalls.FollowLinks(path, MachineFiles.LinksMax) : path;
        bool namesFolder = creates && Path.EndsInDirectorySeparator(last);
        int error = PathCalls.Resolve(namesFolder ? Path.TrimEndingDirectorySeparator(last) : path, follows && !namesFolder, out place);
        KernelFiles.CheckOpening(path, error == 0 ? place : Places.Of(path));
        NodeStatus? status = error == 0 ? PathCalls.StatusAt(place) : null;
        if (status is { Length: 0 } && !MachineFiles.Exists(Current.Process.Machine, place)
            && Overlay.Lower.RealPathOf(place) is { } real && ReadableFiles.IsSpecial(real))
        {
            throw Current.Refuse($"opens {path}, which is a real pipe, socket or device");
        }

        return error != 0 ? error
            : namesFolder ? ErrorNumber.IsDirectory
            : status is null ? (creates ? 0 : ErrorNumber.NoSuchFile)
            : OpenFlags.CreatesNew(flags) ? ErrorNumber.FileExists
            : status.Value.Type == NodeStatus.Folder ? ErrorNumber.IsDirectory : 0;
    }

    private static OpenedFile OpenPlace(string path, string place, int flags, int mode)
    {
        var file = new HostedFile(place, file: null, inode: null);
        file.SetAccess(flags);
        byte[]? text = KernelFiles.TextOf(place) is { } generated ? Encoding.UTF8.GetBytes(generated) : null;
        Run(text is not null ? FileOperation.Ends(file.IsWritable ? ErrorNumber.AccessDenied : 0)
            : MemoryDevices.Places.Contains(place) ? default : Overlay.Open(place, flags, Masked(mode), opened => file = opened), path);
        return new OpenedFile(Current.Process.Program, file, path) { Text = text };
    }

    private static void Prepare(OpenedFile open, FileMode mode, FileShare share, long preallocation)
    {
        if (open.Text is null && TakesLocks && !open.Program.Shared.Locks.TryChange(open.Program, open.File, LockFor(share)))
        {
            throw ExceptionOf(ErrorNumber.TryAgain, open.Path);
        }

        if (mode is FileMode.Create or FileMode.Truncate && open.File.Length > 0)
        {
            open.Run(static file => Overlay.Truncate(file, 0));
        }
        else if (mode is FileMode.Create or FileMode.Truncate && open.File.Inode is { } empty)
        {
            // That needs no disk, but counts as a write.
            Overlay.Touch(empty);
            Overlay.Notify(open.File, InotifyMask.Modified);
        }

        if (preallocation > 0 && Wait(Overlay.Allocate(open.File, KeepsSize, 0, preallocation)) == -ErrorNumber.NoSpace)
        {
            _ = PathCalls.Unlink(open.Path);
            throw new IOException($"Failed to create '{open.Path}' with allocation size '{preallocation}' because the disk was full.");
        }
    }

    /// <summary>Reports an opening that does not reach the simulated disk. A loop that retries it may never end its step.</summary>
    private static void CountOpening(string path, Exception? failure)
    {
        if (Current.Process.Incarnation.Rules?.OpensAtOnce(Current.EnsureTask(), path, failure) is true)
        {
            throw Current.Waits.WaitForever();
        }
    }
}
