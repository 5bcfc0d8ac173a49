// SQLite itself is real. Each connection of a run is opened with that run's own virtual file system (VFS), which uses the simulated disks.
// Databases in memory with a shared cache are also told apart by their VFS, so no run sees those of another.
//
// Hosted programs get a copy of the library whose calls of libc are redirected. That needs ELF, so it cannot serve Windows or macOS.

using System.Runtime.InteropServices;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The SQLite connections of one run. They are closed when their process crashes, or when the run is over.</summary>
internal sealed unsafe class SqliteConnections : IDisposable
{
    private const int OpenReadWriteCreate = 0x6, OpenMemory = 0x80, OpenSharedCache = 0x2_0000, OpenPrivateCache = 0x4_0000;
    private const int OpenNoMutex = 0x8000, OpenFullMutex = 0x1_0000;
    private const int Utf8 = 1, Transient = -1, WorkOfConnection = 100;
    private const string Outside = "open the connection in the run";

    private readonly Dictionary<nint, (SimulatedProcess Process, bool IsInMemory)> _open = [];
    private readonly HashSet<SimulatedProcess> _processes = [];
    private readonly Dictionary<RunThread, nint> _latest = [];
    private readonly Dictionary<nint, SimulatedProcess> _backups = [];

    // A closed connection lives on while it has a statement or a backup. SQLite sets its flag when it frees the connection.
    private readonly List<(nint Connection, nint IsFreed)> _created = [];
    private SqliteFileSystem? _files;
    private nint _library;

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>The threads that wait inside SQLite: for the disk, or in a function of the program.</summary>
    private IEnumerable<RunThread> Inside => _files!.Blocked.Concat(_latest.Keys.Where(static thread => thread.IsInCallback));

    /// <summary>Checks a call of SQLite, and returns whether <see cref="Open"/> must answer it.</summary>
    public bool Simulates(RuntimeTypeHandle caller, string library, string function, nint first)
    {
        // An exception in a callback of SQLite would abort the real process. So a thread inside SQLite may finish its call.
        RunThread self = Run.Baton.EnsureSelf();
        _ = _files?.Ended == self || self.IsInCallback ? null : Run.Process.Program;
        _library = _library != 0 ? _library
            : InterceptedRun.Really(() => NativeLibrary.Load(library, Type.GetTypeFromHandle(caller)!.Assembly, null));
        ReadOnlySpan<char> name = function.AsSpan("sqlite3_".Length);

        // A function of the program begins by asking for its data, and ends with its result.
        self.IsInCallback = name is "user_data" || (self.IsInCallback && !name.StartsWith("result_"));
        nint connection = name is "step" or "reset" ? Call("sqlite3_db_handle", first)
            : name.StartsWith("prepare") || name.StartsWith("close") || name.StartsWith("wal_checkpoint")
                || name is "exec" or "blob_open" or "backup_init" or "deserialize" or "file_control" ? first : 0;
        if (connection != 0)
        {
            // The step of an aggregate function has no result.
            self.IsInCallback &= _latest.GetValueOrDefault(self) != connection;
            Enter(self, connection);
        }

        if (name.StartsWith("close"))
        {
            _open.Remove(connection);
        }
        else if (name is "backup_step" or "backup_finish")
        {
            _ = name is "backup_step" ? _backups.TryAdd(first, Run.Process) : _backups.Remove(first);
        }

        return name is "open" or "open_v2" || ((name.StartsWith("open") || name is "load_extension" or "vfs_register" or "shutdown")
            ? throw Run.Refuse($"calls {function}, which could reach real files") : false);
    }

    /// <summary>Answers <c>sqlite3_open</c> and <c>sqlite3_open_v2</c>.</summary>
    public int Open(object?[] arguments)
    {
        string name = NativeDetours.TextOf(arguments[0]) ?? string.Empty;
        int flags = arguments.Length > 2 ? (int)NativeDetours.AddressOf(arguments[2]) : OpenReadWriteCreate;
        if ((arguments.Length > 3 && NativeDetours.TextOf(arguments[3]) is [_, ..])
            || (name.StartsWith("file:", StringComparison.Ordinal) && name.Contains("vfs=", StringComparison.Ordinal)))
        {
            throw Run.Refuse("opens a SQLite database with a VFS of its own", "use the default VFS");
        }

        // A shared cache has real locks, which a thread would hold while it waits for the disk.
        bool isInMemory = (flags & OpenMemory) != 0 || name.Contains(":memory:", StringComparison.Ordinal)
            || name.Contains("mode=memory", StringComparison.Ordinal);
        (name, flags) = isInMemory ? (name, flags)
            : (name.Replace("cache=shared", "cache=private", StringComparison.Ordinal), (flags & ~OpenSharedCache) | OpenPrivateCache);
        flags = (flags & ~OpenFullMutex) | OpenNoMutex;
        _files ??= new SqliteFileSystem(Export("sqlite3_vfs_register"), Export("sqlite3_vfs_unregister"));
        Run.World.ExtraWork += WorkOfConnection;
        nint connection = 0;
        int status;
        fixed (byte* text = System.Text.Encoding.UTF8.GetBytes($"{name}\0"))
        {
            status = ((delegate* unmanaged<byte*, nint*, int, nint, int>)Export("sqlite3_open_v2"))(text, &connection, flags, _files.Name);
        }

        arguments[1] = connection;
        Add(connection, isInMemory, isUsable: status == 0);
        return status;
    }

    public void Dispose()
    {
        _processes.ToList().ForEach(FinishBackups);
        _open.Keys.ToList().ForEach(Close);
        foreach ((nint connection, nint isFreed) in _created.Where(static one => !*(bool*)one.IsFreed))
        {
            Silence(connection);
            while (!*(bool*)isFreed && FinalizeStatement(connection))
            {
            }
        }

        _processes.ToList().ForEach(static process => process.Part<NativeHandles>().Invalidate());
        _files?.Unregister(isInUse: _created.Exists(static one => !*(bool*)one.IsFreed));
        _created.ForEach(static one => NativeMemory.Free(*(bool*)one.IsFreed ? (void*)one.IsFreed : null));
    }

    [UnmanagedCallersOnly]
    private static void MarkFreed(bool* isFreed) => *isFreed = true;

    [UnmanagedCallersOnly]
    private static void Random(nint context, int count, nint* values)
    {
        SqliteConnections self = Run.Part<SqliteConnections>();
        if (count == 0)
        {
            ((delegate* unmanaged<nint, long, void>)self.Export("sqlite3_result_int64"))(context, (long)Run.Random.Next());
            return;
        }

        byte[] bytes = new byte[Math.Clamp((int)self.Call("sqlite3_value_int", values[0]), 1, 1 << 28)];
        Run.Random.Fill(bytes);
        fixed (byte* start = bytes)
        {
            ((delegate* unmanaged<nint, byte*, int, nint, void>)self.Export("sqlite3_result_blob"))(context, start, bytes.Length,
                Transient);
        }
    }

    // This takes the place of the connection's real mutex, which a thread would hold while it waits for the disk.
    private void Enter(RunThread self, nint connection)
    {
        bool IsFree() => !Inside.Any(other => other != self && _latest.GetValueOrDefault(other) == connection);
        if (!_open.ContainsKey(connection))
        {
            throw Run.Refuse("uses a SQLite connection that was opened outside the run", Outside);
        }

        if (!IsFree())
        {
            Run.Waits.Wait("a connection of SQLite", Timeout.InfiniteTimeSpan, IsFree, IsFree, isInterruptible: false);
        }

        _latest[self] = connection;
    }

    private void Add(nint connection, bool isInMemory, bool isUsable)
    {
        SimulatedProcess process = Run.Process;
        _open[connection] = (process, isInMemory);
        if (_processes.Add(process))
        {
            process.Incarnation.Ending += () => End(process);
        }

        if (!isUsable)
        {
            return;
        }

        // SQLite has one generator for the whole real process.
        Define(connection, "random\0"u8, arguments: 0, data: 0, destroy: null);
        Define(connection, "randomblob\0"u8, arguments: 1, data: 0, destroy: null);

        // A connection destroys its functions when it is freed. This one exists only for that.
        _created.Add((connection, (nint)NativeMemory.AllocZeroed(sizeof(bool))));
        Define(connection, "simgraph_lifetime\0"u8, arguments: 0, _created[^1].IsFreed, &MarkFreed);
    }

    private void Define(nint connection, ReadOnlySpan<byte> name, int arguments, nint data, delegate* unmanaged<bool*, void> destroy)
    {
        var define = (delegate* unmanaged<nint, byte*, int, int, nint, void*, nint, nint, void*, int>)Export("sqlite3_create_function_v2");
        fixed (byte* text = name)
        {
            _ = define(connection, text, arguments, Utf8, data, (delegate* unmanaged<nint, int, nint*, void>)&Random, 0, 0, destroy);
        }
    }

    // A thread of the process may be blocked inside a connection to a file. Its locks end with the process anyway.
    private void End(SimulatedProcess process)
    {
        using var real = new RealScope();
        if (!Inside.Any(thread => thread.Process == process.Incarnation))
        {
            FinishBackups(process);
            _open.Where(one => one.Value == (process, true)).Select(static one => one.Key).ToList().ForEach(Close);
            process.Part<NativeHandles>().Invalidate();
        }
    }

    private void FinishBackups(SimulatedProcess process)
    {
        foreach (nint backup in _backups.Where(one => one.Value == process).Select(static one => one.Key).ToList())
        {
            _backups.Remove(backup);
            Call("sqlite3_backup_finish", backup);
        }
    }

    private void Close(nint connection)
    {
        _open.Remove(connection);
        Silence(connection);

        // Even an attempt to close it disconnects its virtual tables, which finalize their own statements.
        if ((int)Call("sqlite3_close", connection) != 0)
        {
            while (FinalizeStatement(connection))
            {
            }

            Call("sqlite3_close_v2", connection);
        }
    }

    // The code of its process must not be called for the rollback.
    private void Silence(nint connection)
    {
        Call("sqlite3_rollback_hook", connection);
        Call("sqlite3_trace_v2", connection);
    }

    private bool FinalizeStatement(nint connection)
    {
        nint statement = Call("sqlite3_next_stmt", connection);
        Call("sqlite3_finalize", statement);
        return statement != 0;
    }

    private nint Export(string function) => NativeLibrary.GetExport(_library, function);

    private nint Call(string function, nint first) => ((delegate* unmanaged<nint, nint, nint, nint, nint>)Export(function))(first, 0, 0, 0);
}
