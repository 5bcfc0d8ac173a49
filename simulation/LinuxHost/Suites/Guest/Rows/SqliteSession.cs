using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>
/// Executes the simulator's statements in the process's own SQLite. A file gets a connection of its own. A database in memory can be
/// reached only through a connection of the program, which is borrowed between its transactions.
/// </summary>
internal sealed unsafe class SqliteSession(SqliteLibraries sqlite, object database, nint original)
{
    private const int Busy = 5, Locked = 6, Row = 100, Done = 101;
    private const int Unchanged = -1, Off = 0, On = 1;
    private const int TimeoutMilliseconds = 2000;

    private nint _connection;

    /// <summary>The result of <see cref="DatabaseOf"/>.</summary>
    public object Database => database;

    public string Name => database is string path ? Path.GetFileName(path) : ":memory:";

    /// <summary>Changes with each commit. Null after a change of the borrowed connection, because each one counts by itself.</summary>
    public string? Version => database is string || _connection == original
        ? string.Join(' ', Query("select total_changes(), data_version from pragma_data_version")[0]) : null;

    /// <summary>Returns a value that is equal for the connections to one database: its path, or the address of its cache.</summary>
    public static object DatabaseOf(SqliteLibraries sqlite, nint connection)
    {
        const int FilePointer = 7;
        if (Marshal.PtrToStringUTF8(sqlite.Call("sqlite3_db_filename", connection)) is { Length: > 0 } path)
        {
            return path;
        }

        nint file = 0;
        _ = ((delegate* unmanaged<nint, nint, int, nint*, int>)sqlite.Find("sqlite3_file_control"))(connection, 0, FilePointer, &file);
        return file;
    }

    /// <summary>Lists the further databases of a connection that the calling thread is using. One in memory has an empty path.</summary>
    public static List<(string Name, string Path)> AttachedTo(SqliteLibraries sqlite, nint connection)
    {
        var session = new SqliteSession(sqlite, DatabaseOf(sqlite, connection), connection) { _connection = connection };
        List<string[]> databases = session.Query("pragma database_list");
        return databases.FindAll(static row => row[1] is not ("main" or "temp")).ConvertAll(static row => (row[1], row[2]));
    }

    /// <summary>Runs an action in a transaction without triggers and foreign keys, unless the database has ceased to exist.</summary>
    public void InTransaction(bool writes, Action action) => InTransaction(writes, enforcement: writes ? Off : Unchanged, action);

    /// <summary>Runs an action in a transaction like one of the program: with triggers, foreign keys and reported writes.</summary>
    public void Edit(Action action)
    {
        if (database is string path && Open(path))
        {
            sqlite.Writes.Watch(sqlite, _connection);
        }

        InTransaction(writes: true, enforcement: On, action);
    }

    /// <summary>Executes one statement.</summary>
    /// <exception cref="DatabaseException">It has failed.</exception>
    public List<string[]> Query(string sql)
    {
        var prepare = (delegate* unmanaged<nint, byte*, int, nint*, nint, int>)sqlite.Find("sqlite3_prepare_v2");
        nint statement = 0;
        int result;
        fixed (byte* text = Encoding.UTF8.GetBytes(sql + '\0'))
        {
            result = prepare(_connection, text, -1, &statement, 0);
        }

        List<string[]> rows = [];
        long size = 0;
        while (statement != 0 && size <= RowBudget.AnswerBytesMax && (result = (int)sqlite.Call("sqlite3_step", statement)) == Row)
        {
            rows.Add(new string[(int)sqlite.Call("sqlite3_column_count", statement)]);
            for (int i = 0; i < rows[^1].Length; i++)
            {
                rows[^1][i] = Marshal.PtrToStringUTF8(sqlite.Call("sqlite3_column_text", statement, i)) ?? string.Empty;
                size += rows[^1][i].Length;
            }
        }

        string? error = result == Done ? null : Marshal.PtrToStringUTF8(sqlite.Call("sqlite3_errmsg", _connection));
        sqlite.Call("sqlite3_finalize", statement);
        RowBudget.CheckAnswer(size);
        return error is null ? rows : throw new DatabaseException(error) { IsLocked = (result & 0xFF) is Busy or Locked };
    }

    public void Close()
    {
        sqlite.Call("sqlite3_close", database is string ? _connection : 0);
        _connection = 0;
    }

    private void InTransaction(bool writes, int enforcement, Action action)
    {
        const int ForeignKeys = 1002, Triggers = 1003;
        if (!(database is string path ? Open(path) : Borrow()))
        {
            return;
        }

        (int keys, int triggers) = (Exchange(ForeignKeys, enforcement), Exchange(Triggers, enforcement));
        try
        {
            Query(writes ? "begin immediate" : "begin");
            action();
            Query("commit");
        }
        catch (DatabaseException) when (!IsIdle(_connection))
        {
            Query("rollback");
            throw;
        }
        finally
        {
            Exchange(ForeignKeys, keys);
            Exchange(Triggers, triggers);
        }
    }

    private bool Open(string path)
    {
        const int ReadAndWrite = 2, PrivateCache = 0x40000;
        if (_connection != 0)
        {
            return true;
        }

        var open = (delegate* unmanaged<byte*, nint*, int, nint, int>)sqlite.Find("sqlite3_open_v2");
        fixed (byte* name = Encoding.UTF8.GetBytes(path + '\0'))
        fixed (nint* connection = &_connection)
        {
            if (open(name, connection, ReadAndWrite | PrivateCache, 0) != 0)
            {
                Close();
                return false;
            }
        }

        sqlite.Call("sqlite3_busy_timeout", _connection, TimeoutMilliseconds);
        return true;
    }

    private bool Borrow()
    {
        const int PauseMilliseconds = 50;

        // SQLite cannot be called in the condition of a wait, because that runs outside the process.
        for (int waited = 0; !ProgramConnections().TrueForAll(IsIdle); waited += PauseMilliseconds)
        {
            if (waited >= TimeoutMilliseconds)
            {
                throw new DatabaseException("a transaction stays open") { IsLocked = true };
            }

            Caller.Threads.Suspend(TimeSpan.FromMilliseconds(PauseMilliseconds));
        }

        _connection = ProgramConnections().FirstOrDefault();
        return _connection != 0;
    }

    private List<nint> ProgramConnections() =>
        sqlite.Connections.ConvertAll(static one => one.Handle).FindAll(one => DatabaseOf(sqlite, one).Equals(database));

    private bool IsIdle(nint connection) => (int)sqlite.Call("sqlite3_get_autocommit", connection) != 0;

    private int Exchange(int option, int value)
    {
        var configure = (delegate* unmanaged<nint, int, int, int*, int>)sqlite.Find("sqlite3_db_config");
        int previous = 0;
        _ = configure(_connection, option, Unchanged, &previous);
        _ = configure(_connection, option, value, null);
        return previous;
    }
}
