// The callbacks use the disk of the running machine, and may block their thread. They behave as SQLite's own VFS does on Linux.

using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Interception.Files;
using static SimGraph.Simulation.Interception.Native.SqliteCode;
using static SimGraph.Simulation.Interception.Native.SqliteThreads;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The <c>sqlite3_vfs</c> of one process.</summary>
internal sealed unsafe class SqliteFileSystem
{
    private const string NamePrefix = "simgraph-";
    private const int OpenMainDatabase = 0x100, PathBytesMax = 512;

    // The start of 1970 as a Julian day, in milliseconds.
    private const long UnixEpoch = 210_866_760_000_000;

    private readonly nint _vfs;

    public SqliteFileSystem(SqliteLibrary library, SimulatedProcess process)
    {
        nint nothing = (nint)(delegate* unmanaged<int>)&DoNothing;
        (Library, Process, Name) = (library, process, Marshal.StringToCoTaskMemUTF8($"{NamePrefix}{InterceptedRun.Really(Guid.NewGuid)}"));

        // The version, the size of a file's structure and the longest path are 32 bits each.
        _vfs = SqliteFileMethods.Allocate(
            2 | ((nint)sizeof(SqliteFileMethods.Opened) << 32), PathBytesMax, 0, Name, 0,
            (nint)(delegate* unmanaged<nint, byte*, SqliteFileMethods.Opened*, int, int*, int>)&Open,
            (nint)(delegate* unmanaged<nint, nint, int, int>)&Delete, (nint)(delegate* unmanaged<nint, nint, int, int*, int>)&Access,
            (nint)(delegate* unmanaged<nint, byte*, int, byte*, int>)&GetFullPath, (nint)(delegate* unmanaged<nint>)&LoadExtension,
            nothing, nothing, nothing, nothing, (nint)(delegate* unmanaged<nint, int, int>)&Sleep, nothing, nothing,
            (nint)(delegate* unmanaged<nint, long*, int>)&GetTime);
        library.Call("sqlite3_vfs_register", _vfs);
    }

    public SqliteLibrary Library { get; }

    public SimulatedProcess Process { get; }

    /// <summary>Its name, in UTF-8.</summary>
    public nint Name { get; }

    public bool SharesCaches { get; private set; }

    private static InterceptedRun Run => InterceptedRun.Current;

    public static bool IsSimulated(nint name) => Marshal.PtrToStringUTF8(name)!.StartsWith(NamePrefix, StringComparison.Ordinal);

    /// <summary>Answers <c>sqlite3_enable_shared_cache</c>.</summary>
    public int ShareCaches(bool byDefault)
    {
        SharesCaches = byDefault;
        return Ok;
    }

    /// <param name="isInUse">Whether a connection still points to it. Its address must then never become that of another process.</param>
    public void Unregister(bool isInUse)
    {
        Library.Call("sqlite3_vfs_unregister", _vfs);
        Marshal.FreeCoTaskMem(Name);
        NativeMemory.Free(isInUse ? null : (void*)_vfs);
    }

    private static string PathOf(nint name) => Marshal.PtrToStringUTF8(name)!;

    [UnmanagedCallersOnly]
    private static int Open(nint vfs, byte* name, SqliteFileMethods.Opened* opened, int flags, int* granted)
    {
        *opened = default;
        return Guard(
            () =>
            {
                SqliteConnection? connection =
                    name is null || (flags & OpenMainDatabase) == 0 ? null : Run.Part<SqliteThreads>().Connection;
                SqliteLibrary? locked = connection is not null && (SqliteUri.SharesCache(name) ?? connection.SharesByDefault)
                    ? connection.Library : null;
                int Add()
                {
                    int status = Run.Part<SqliteFiles>().Open(Marshal.PtrToStringUTF8((nint)name), ref flags, out SqliteFile? file);
                    file?.OpensCacheOf = locked;
                    *opened = file is null ? default : SqliteFileMethods.Describe(file);
                    _ = granted is null ? 0 : *granted = flags;
                    return status;
                }

                return locked?.WithoutOpenMutex(Add) ?? Add();
            },
            CannotOpen);
    }

    [UnmanagedCallersOnly]
    private static int Delete(nint vfs, nint name, int flushesFolder)
    {
        int status = Guard(() => NativeFiles.Delete(PathOf(name)) ? Ok : NothingToDelete, FailedDeletion);
        return status != Ok || (flushesFolder & 1) == 0 ? status : Guard(
            () =>
            {
                using SafeFileHandle folder = FileDetours.OpenFolder(Path.GetDirectoryName(PathOf(name))!);
                RandomAccess.FlushToDisk(folder);
                return Ok;
            },
            FailedFolderFlush);
    }

    // An empty file does not count as existing.
    [UnmanagedCallersOnly]
    private static int Access(nint vfs, nint name, int kind, int* exists) => Guard(
        () =>
        {
            *exists = FileCalls.StatusOf(PathOf(name)) is { } status && (status is not { Type: NodeStatus.Regular, Length: 0 } || kind != 0)
                ? 1 : 0;
            return Ok;
        },
        InputOutput);

    // SQLite asks this before it takes the mutex of a shared cache. The journal of a link is beside the link's target.
    [UnmanagedCallersOnly]
    private static int GetFullPath(nint vfs, byte* name, int capacity, byte* target) => Guard(
        () =>
        {
            if (SqliteUri.SharesCache(name) is true)
            {
                Run.Part<SqliteThreads>().ShareCaches();
            }

            var file = new FileInfo(Marshal.PtrToStringUTF8((nint)name)!);
            FileSystemInfo final = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true)!;
            string path = Path.TrimEndingDirectorySeparator(final.FullName);
            return Encoding.UTF8.TryGetBytes($"{path}\0", new(target, capacity), out _) ? Ok : CannotOpen;
        },
        CannotOpen);

    [UnmanagedCallersOnly]
    public static nint LoadExtension() => Guard(static () => throw Run.Refuse("loads an extension of SQLite"), error: 0);

    [UnmanagedCallersOnly]
    public static int Sleep(nint vfs, int microseconds) => Guard(
        () =>
        {
            Run.Waits.Wait("a lock of SQLite", TimeSpan.FromMicroseconds(microseconds), static () => false, isInterruptible: false);
            return microseconds;
        },
        error: 0);

    [UnmanagedCallersOnly]
    public static int GetTime(nint vfs, long* time) => Guard(
        () =>
        {
            *time = UnixEpoch + Run.Process.Machine.Clock.WallTime.ToUnixTimeMilliseconds();
            return Ok;
        },
        InputOutput);

    [UnmanagedCallersOnly]
    private static int DoNothing() => 0;
}
