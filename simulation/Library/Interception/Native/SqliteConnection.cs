using System.Runtime.InteropServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>A connection that a run has opened.</summary>
internal sealed unsafe class SqliteConnection
{
    private const int OpenNoMutex = 0x8000, OpenFullMutex = 0x1_0000, OpenSharedCache = 0x2_0000, OpenPrivateCache = 0x4_0000;
    private const int OpenInMemory = 0x80, Utf8 = 1;
    private const int Deny = 1, Ignore = 2, Pragma = 19, Attach = 24;

    // A closed connection lives on while it has a statement or a backup. SQLite sets this flag when it frees the connection.
    private readonly bool* _isFreed;
    private readonly int _flags;
    private readonly string? _namedFileSystem;
    private (nint Function, nint Data) _authorizer;
    private LedgerEntry? _entry;
    private bool _isUsable;
    private bool _isClosed;

    public SqliteConnection(SqliteFileSystem files, string name, int flags, string? namedFileSystem)
    {
        // An explicit flag keeps out the default of the real process.
        SharesByDefault = (flags & OpenPrivateCache) == 0 && ((flags & OpenSharedCache) != 0 || files.SharesCaches);
        _flags = (flags & ~(OpenFullMutex | OpenSharedCache)) | OpenNoMutex | (SharesByDefault ? OpenSharedCache : OpenPrivateCache);
        (FileSystem, Caches) = (files, SharesByDefault || SqliteUri.SharesCache(name) ? files : null);
        _namedFileSystem = SqliteUri.FileSystemOf(name) ?? namedFileSystem;
        CheckFileSystem(name);
        _isFreed = (bool*)NativeMemory.AllocZeroed(sizeof(bool));
    }

    public nint Address { get; private set; }

    public SqliteFileSystem FileSystem { get; }

    /// <summary>Whether a database whose name does not say otherwise gets a shared cache.</summary>
    public bool SharesByDefault { get; }

    /// <summary>The owner of the shared caches that it may use; null if it has none.</summary>
    public SqliteFileSystem? Caches { get; set; }

    public bool IsFreed => *_isFreed;

    public SqliteLibrary Library => FileSystem.Library;

    private static InterceptedRun Run => InterceptedRun.Current;

    public int Open(nint name, nint fileSystem)
    {
        nint address = 0;
        int status = (int)Library.Call("sqlite3_open_v2", name, (nint)(&address), _flags, fileSystem);
        (Address, _isUsable, *_isFreed) = (address, status == SqliteCode.Ok, address == 0);
        if (_isUsable)
        {
            WatchLifetime();
            Authorize(function: 0, data: 0);

            // A pool keeps connections, but no transactions.
            _entry = FileSystem.Process.Incarnation.Ledger.Add(LedgerKind.Connection, "of a");
            _entry.IsIdle = () => IsFreed || (int)Library.Call("sqlite3_get_autocommit", Address) != 0;
            _entry.DescribeState = () => _entry?.IsIdle!() is false ? " SQLite transaction" : " SQLite database";
        }

        return status;
    }

    /// <summary>Sets the program's authorizer. A connection has only one, so <see cref="Check"/> passes its calls on.</summary>
    public int Authorize(nint function, nint data)
    {
        _authorizer = (function, data);
        nint check = (nint)(delegate* unmanaged<nint, int, nint, nint, nint, nint, int>)&Check;
        return (int)Library.Call("sqlite3_set_authorizer", Address, check, Address);
    }

    /// <param name="isFinal">False for <c>sqlite3_close</c>, which fails if the connection still has a statement.</param>
    public void NoteClose(bool isFinal)
    {
        (_isClosed, *_isFreed) = (isFinal, !_isUsable);
        Unlist();
    }

    /// <summary>Frees the connection with all its statements.</summary>
    public void Close()
    {
        Unlist();
        if (IsFreed)
        {
            return;
        }

        // The code of its process must not be called for the rollback.
        if (_isUsable)
        {
            Library.Call("sqlite3_rollback_hook", Address);
            Library.Call("sqlite3_trace_v2", Address);
        }

        // Even an attempt to close it disconnects its virtual tables, which finalize their own statements.
        if (!_isClosed && (int)Library.Call("sqlite3_close", Address) == SqliteCode.Ok)
        {
            *_isFreed = true;
        }

        while (!IsFreed && Library.Call("sqlite3_next_stmt", Address) is not 0 and nint statement)
        {
            Library.Call("sqlite3_finalize", statement);
        }

        if (!_isClosed && !IsFreed)
        {
            _isClosed = true;
            Library.Call("sqlite3_close_v2", Address);
        }
    }

    /// <summary>Frees the memory of this object, unless SQLite may still write to it.</summary>
    public void Forget() => NativeMemory.Free(IsFreed ? _isFreed : null);

    [UnmanagedCallersOnly]
    private static void MarkFreed(bool* isFreed) => *isFreed = true;

    [UnmanagedCallersOnly]
    private static void DoNothing()
    {
    }

    // SQLite asks this about each part of a statement that it compiles.
    [UnmanagedCallersOnly]
    private static int Check(nint address, int action, nint first, nint second, nint schema, nint trigger)
    {
        if (PatchedRuntime.Current is not InterceptedRun run || run.Part<SqliteCalls>().Find(address) is not { } connection)
        {
            return SqliteCode.Ok;
        }

        (nint own, nint data) = connection._authorizer;
        int verdict = own == 0 ? SqliteCode.Ok
            : ((delegate* unmanaged<nint, int, nint, nint, nint, nint, int>)own)(data, action, first, second, schema, trigger);
        return verdict != SqliteCode.Ok ? verdict
            : action == Attach ? connection.CheckAttachment(Marshal.PtrToStringUTF8(first))
            : action == Pragma && second != 0 ? CheckSetting(Marshal.PtrToStringUTF8(first)!.ToLowerInvariant())
            : verdict;
    }

    private void Unlist()
    {
        if (_entry is not null)
        {
            FileSystem.Process.Incarnation.Ledger.Remove(_entry);
            _entry = null;
        }
    }

    // The name is null if the statement computes it. A file is checked again when it is opened, but a database in memory is not.
    private int CheckAttachment(string? name) => SqliteThreads.Guard(
        () =>
        {
            if (SqliteUri.SharesCache(name))
            {
                Run.Part<SqliteThreads>().ShareCaches();
            }

            CheckFileSystem(name);
            return SqliteCode.Ok;
        },
        Deny);

    // SQLite does not ask memdb about the name of a database in the mode "memory", so all processes would share its cache.
    private void CheckFileSystem(string? name)
    {
        bool sharesMemory =
            ((_flags & OpenInMemory) != 0 || SqliteUri.IsInMemory(name)) && (SharesByDefault || SqliteUri.SharesCache(name));
        if ((SqliteUri.FileSystemOf(name) ?? _namedFileSystem) is { } named && (named != SqliteUri.MemoryFileSystem || sharesMemory))
        {
            throw SqliteLibrary.RefuseFileSystem();
        }
    }

    // These pragmas start real threads, or apply to every connection of the real process. The first two only tune its speed.
    private static int CheckSetting(string pragma) => pragma switch
    {
        "threads" or "soft_heap_limit" => Ignore,
        "hard_heap_limit" or "temp_store_directory" or "data_store_directory" => SqliteThreads.Guard(
            () => throw Run.Refuse($"sets {pragma} of SQLite for the whole real process", "leave that pragma out in the test"), Deny),
        _ => SqliteCode.Ok,
    };

    // A connection destroys its functions when it is freed. This one exists only for that.
    private void WatchLifetime()
    {
        var define =
            (delegate* unmanaged<nint, byte*, int, int, bool*, void*, nint, nint, void*, int>)Library.Export("sqlite3_create_function_v2");
        fixed (byte* name = "simgraph_lifetime\0"u8)
        {
            delegate* unmanaged<void> body = &DoNothing;
            delegate* unmanaged<bool*, void> destroy = &MarkFreed;
            _ = define(Address, name, 0, Utf8, _isFreed, body, 0, 0, destroy);
        }
    }
}
