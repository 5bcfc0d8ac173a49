using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Interception.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The files that SQLite has opened in one run.</summary>
internal sealed class SqliteFiles
{
    private const int ReadOnly = 1, ReadWrite = 2, Create = 4, DeleteOnClose = 8, Exclusive = 0x10;
    private const int MainDatabase = 0x100, MainJournal = 0x800, Log = 0x8_0000;
    private const int OwnerOnly = 0b110_000_000;

    private readonly Dictionary<int, SqliteFile> _open = [];
    private readonly Dictionary<(object Disk, long Node), SqliteFile.Shared> _nodes = [];
    private int _count;

    private static InterceptedRun Run => InterceptedRun.Current;

    public SqliteFile this[int number] => _open[number];

    /// <summary>Opens a file for the process, because a pool keeps its connections until the process ends.</summary>
    public static SafeFileHandle OpenForProcess(string path, int flags, int mode)
    {
        using SimulatedTask.Interruption asProcess = Run.Process.Incarnation.EnsureOwnTask().Enter();
        return NativeFiles.Open(path, flags, mode);
    }

    /// <summary>Returns what all users of a file share, under whichever name they have opened it.</summary>
    public SqliteFile.Shared NodeOf(SafeFileHandle handle) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_nodes, (Run.Process.Machine.Disk, NativeFiles.NodeOf(handle)), out _) ??= new();

    /// <param name="name">Null for a temporary file.</param>
    /// <param name="flags">Those of SQLite. They change if the file can only be read.</param>
    /// <param name="file">Null after a failure.</param>
    public int Open(string? name, ref int flags, out SqliteFile? file)
    {
        string path = name ?? Path.Join(Path.GetTempPath(), Path.GetRandomFileName());
        int number = _count++;
        file = null;

        // A journal gets the permissions of its database.
        int? mode = (flags & (MainJournal | Log)) != 0 ? FileCalls.StatusOf(path[..path.LastIndexOf('-')])?.Mode
            : (flags & DeleteOnClose) != 0 ? OwnerOnly : FileCalls.Permissions;
        if (mode is null)
        {
            return SqliteCode.FailedStatus;
        }

        if (TryOpen(path, ref flags, mode.Value & NodeStatus.AllPermissions) is not { } handle)
        {
            return SqliteCode.ReadOnlyFolder;
        }

        SqliteFile.Shared shared = (flags & MainDatabase) != 0 ? NodeOf(handle) : new();
        _open[number] = file = new SqliteFile(number, path, handle, shared) { IsReadOnly = (flags & ReadWrite) == 0 };
        if ((flags & DeleteOnClose) != 0)
        {
            _ = SqliteThreads.Guard(() => NativeFiles.Delete(path) ? 1 : 0, error: 0);
        }

        return SqliteCode.Ok;
    }

    public void Close(SqliteFile file)
    {
        _open.Remove(file.Number);
        file.Close();
    }

    // Returns null if the folder does not allow a new journal.
    private static SafeFileHandle? TryOpen(string path, ref int flags, int mode)
    {
        try
        {
            return OpenForProcess(
                path,
                ((flags & ReadWrite) != 0 ? OpenFlags.ReadWrite : 0) | ((flags & Create) != 0 ? OpenFlags.Create : 0)
                    | ((flags & Exclusive) != 0 ? OpenFlags.Exclusive : 0),
                mode);
        }
        catch (Exception failure) when ((flags & ReadWrite) != 0 && NativeFiles.ErrorOf(failure) is not (null or ErrorNumber.IsDirectory))
        {
            if (NativeFiles.ErrorOf(failure) == ErrorNumber.AccessDenied && (flags & MainDatabase) == 0 && !File.Exists(path))
            {
                return null;
            }

            flags = (flags & ~(ReadWrite | Create)) | ReadOnly;
            return OpenForProcess(path, flags: 0, mode);
        }
    }
}
