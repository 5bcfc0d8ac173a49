// SQLite itself is real. Each connection of a run is opened with the virtual file system (VFS) of its process, which uses the simulated
// disk. SQLite tells shared caches apart by their VFS, so no process sees the caches of another, or its databases in memory.
//
// Hosted programs get a copy of the library whose calls of libc are redirected. That needs ELF, so it cannot serve Windows or macOS.

using SimGraph.Posix.Libraries;
using SimGraph.Simulation.Interception.Threads;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The calls of SQLite in one run. Their connections are closed when their process ends, or when the run is over.</summary>
internal sealed unsafe class SqliteCalls : IDisposable
{
    public const string Prefix = "sqlite3_";

    private const int OpenReadWriteCreate = 0x6, WorkOfConnection = 100;

    private readonly Dictionary<string, SqliteLibrary> _libraries = [];
    private readonly Dictionary<nint, SqliteConnection> _byAddress = [];
    private readonly List<SqliteConnection> _connections = [];
    private readonly List<SqliteFileSystem> _fileSystems = [];
    private readonly List<(nint Address, SqliteFileSystem Owner)> _backups = [];
    private bool _hasBackup;
    private bool _hasBlob;

    private static InterceptedRun Run => InterceptedRun.Current;

    private SqliteThreads Threads { get; } = Run.Part<SqliteThreads>();

    /// <summary>Returns the simulation of a call. Without one, the thread may call SQLite now, and must then leave it.</summary>
    public NativeAnswer? Begin(RuntimeTypeHandle caller, string libraryName, string function, nint first)
    {
        // An exception in a callback of SQLite would abort the real process. So a thread inside SQLite may finish its call.
        RunThread self = Run.Baton.EnsureSelf();
        _ = self.IsInCallback ? null : Run.Process.Program;
        if (!_libraries.TryGetValue(libraryName, out SqliteLibrary? library))
        {
            _libraries[libraryName] = library = SqliteLibrary.Load(libraryName, Type.GetTypeFromHandle(caller)!.Assembly);
        }

        ReadOnlySpan<char> name = function.AsSpan(Prefix.Length);
        if (Simulate(library, function, name) is { } answer)
        {
            return answer;
        }

        _hasBackup |= name is "backup_init";
        _hasBlob |= name is "blob_open";
        if (first != 0 && name is not ("backup_init" or "blob_open") && (name.StartsWith("backup_") || name.StartsWith("blob_")))
        {
            EnterObject(self, FileSystemOf(library), name, first);
            return null;
        }

        SqliteConnection? connection = ConnectionOf(library, name, first);
        Threads.Enter(self, connection, caches: null);
        if (name is "close" or "close_v2")
        {
            connection?.NoteClose(isFinal: name is "close_v2");
        }

        return null;
    }

    /// <summary>Returns null if the address is not that of a connection of this run.</summary>
    public SqliteConnection? Find(nint address) => _byAddress.GetValueOrDefault(address) is { IsFreed: false } known ? known : null;

    public void Dispose()
    {
        _fileSystems.ForEach(Close);
        _fileSystems.ForEach(one => one.Unregister(isInUse: _connections.Exists(open => open.FileSystem == one && !open.IsFreed)));
        _connections.ForEach(static one => one.Forget());
    }

    private static bool UsesStatement(ReadOnlySpan<char> name) =>
        name.StartsWith("bind_") || name.StartsWith("column_") || name is "clear_bindings" or "expanded_sql";

    private static bool MayChangeDatabase(ReadOnlySpan<char> name) =>
        name.StartsWith("prepare") || name.StartsWith("close") || name.StartsWith("wal_checkpoint") || name.StartsWith("snapshot_recover")
        || name is "step" or "reset" or "exec" or "get_table" or "blob_open" or "backup_init" or "serialize" or "deserialize"
            or "file_control" or "db_cacheflush";

    private static long Sleep(NativeArguments arguments)
    {
        int milliseconds = Math.Max(0, arguments.Int(0));
        Run.Waits.Sleep(TimeSpan.FromMilliseconds(milliseconds));
        return milliseconds;
    }

    private static SqliteConnection Refuse() =>
        throw Run.Refuse("uses a SQLite connection that was opened outside the run", "open the connection in the run");

    private NativeAnswer? Simulate(SqliteLibrary library, string function, ReadOnlySpan<char> name) => name switch
    {
        "open" => arguments => Open(library, arguments, OpenReadWriteCreate),
        "open_v2" => arguments => Open(library, arguments, arguments.Int(2)),
        "enable_shared_cache" => arguments => FileSystemOf(library).ShareCaches(arguments.Int(0) != 0),
        "set_authorizer" => arguments => (Find((nint)arguments[0]) ?? Refuse()).Authorize((nint)arguments[1], (nint)arguments[2]),
        "sleep" => Sleep,
        "open16" or "load_extension" or "auto_extension" or "vfs_register" or "vfs_unregister" or "shutdown" or "test_control" =>
            throw Run.Refuse($"calls {function}, which could reach real files or connections"),
        _ => null,
    };

    // SQLite does not tell the connections of a backup or a blob.
    private void EnterObject(RunThread self, SqliteFileSystem owner, ReadOnlySpan<char> name, nint address)
    {
        bool isBackup = name.StartsWith("backup_");
        _ = (isBackup ? _hasBackup : _hasBlob) ? null : Refuse();
        Threads.Enter(self, connection: null, caches: _connections.Exists(one => one.Caches == owner) ? owner : null);
        _backups.RemoveAll(one => one.Address == address);
        _backups.AddRange(isBackup && name is not "backup_finish" ? [(address, owner)] : []);
    }

    // A call that only reads or sets a value of a statement cannot wait, so its connection matters only if another thread is inside.
    private SqliteConnection? ConnectionOf(SqliteLibrary library, ReadOnlySpan<char> name, nint first)
    {
        nint address = name is "interrupt" or "is_interrupted" ? 0
            : name is "step" or "reset" or "finalize" || (Threads.IsAnyInside && UsesStatement(name))
            ? library.Call("sqlite3_db_handle", first) : first;
        return address == 0 ? null : Find(address) ?? (MayChangeDatabase(name) ? Refuse() : null);
    }

    private int Open(SqliteLibrary library, NativeArguments arguments, int flags)
    {
        string name = arguments.Text(0) ?? string.Empty;
        string? fileSystem = arguments.Text(3) is [_, ..] named ? named : null;
        if (arguments[1] == 0)
        {
            throw Run.Refuse("opens a SQLite database, but does not take the connection as an IntPtr");
        }

        Run.World.ExtraWork += WorkOfConnection;
        var connection = new SqliteConnection(FileSystemOf(library), name, flags, fileSystem);
        Threads.Enter(Run.Baton.EnsureSelf(), connection, caches: null);
        try
        {
            int status = connection.Open((nint)arguments[0], fileSystem is null ? connection.FileSystem.Name : (nint)arguments[3]);
            _connections.Add(_byAddress[connection.Address] = connection);
            *(nint*)arguments[1] = connection.Address;
            return status;
        }
        finally
        {
            Threads.Leave();
        }
    }

    private SqliteFileSystem FileSystemOf(SqliteLibrary library)
    {
        SimulatedProcess process = Run.Process;
        if (_fileSystems.Find(one => one.Process == process && one.Library.Handle == library.Handle) is not { } files)
        {
            _fileSystems.Add(files = new SqliteFileSystem(library, process));
            process.Incarnation.Ending += () => End(files);
        }

        return files;
    }

    // If a thread stays inside SQLite, the connections wait for the end of the run. Their locks end with the process anyway.
    private void End(SqliteFileSystem files)
    {
        if (!Threads.IsAnyInsideOf(files))
        {
            using var real = new RealScope();
            Close(files);
        }
    }

    private void Close(SqliteFileSystem files)
    {
        _backups.FindAll(one => one.Owner == files).ForEach(one => files.Library.Call("sqlite3_backup_finish", one.Address));
        _backups.RemoveAll(one => one.Owner == files);
        _connections.FindAll(one => one.FileSystem == files).ForEach(static one => one.Close());
        files.Process.Part<NativeHandles>().Invalidate();
    }
}
