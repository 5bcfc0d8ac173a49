using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>Finds the databases that a process has opened, and has each of them marked once.</summary>
internal sealed class UsedDatabases(
    HostedProcess process, CallWatch calls, Func<Machine, IReadOnlyDictionary<string, string>> variablesOf, RowGaps gaps)
{
    private readonly List<(Machine Server, int Port, IMarkedDatabase Rows)> _onServers = [];
    private readonly List<object> _inSqlite = [];
    private readonly List<object> _inMemory = [];
    private readonly List<string> _attachedFiles = [];

    private SqliteLibraries Sqlite => process.Assemblies.Sqlite;

    /// <param name="mark">Returns false if the database does not exist. It blocks, so other threads may change all lists.</param>
    public void MarkNew(Predicate<IMarkedDatabase> mark)
    {
        foreach ((CallProtocol protocol, Machine server, int port, DatabaseLogin login) in calls.Sessions.ToArray())
        {
            // A database that is missing now may be created later. Its next session then counts as new.
            if (!server.IsOn || !TryMark(protocol, server, port, login, mark))
            {
                calls.Sessions.Remove((protocol, server, port, login));
            }
        }

        foreach (object store in calls.Memory.Stores.FindAll(store => !_inMemory.Contains(store)))
        {
            _inMemory.Add(store);
            mark(new MemoryRows(store, calls.Memory.Entities));
        }

        List<object> missing = [];
        while (NextSqliteSession() is { } session)
        {
            _inSqlite.Add(session.Database);
            if (!mark(new SqliteRows(session, Sqlite.Writes, gaps)))
            {
                missing.Add(session.Database);
            }
        }

        _inSqlite.RemoveAll(missing.Contains);
    }

    /// <summary>Lets all databases count as new again.</summary>
    public void Forget()
    {
        _onServers.Clear();
        _inSqlite.Clear();
        _inMemory.Clear();
    }

    /// <summary>Like <see cref="Forget"/>, until the returned action is called.</summary>
    public Action Suspend()
    {
        var (onServers, inSqlite, inMemory) = (_onServers.ToArray(), _inSqlite.ToArray(), _inMemory.ToArray());
        Forget();
        return () =>
        {
            _onServers.AddRange(onServers);
            _inSqlite.AddRange(inSqlite);
            _inMemory.AddRange(inMemory);
        };
    }

    /// <summary>Returns the servers to which logged calls have written, although none of their databases has been found.</summary>
    public string[] UnmarkedServers() =>
    [
        .. calls.Calls.Where(static call => call is { Protocol.IsSql: true, Writes: true, IsError: false })
            .Where(call => call.Protocol != CallProtocol.InMemory && !IsKnown(call)).Select(static call => call.Server),
    ];

    /// <summary>Receives each statement of SQLite that the program has completed, and notices the databases that it attaches.</summary>
    public void OnSqliteStatement(nint statement)
    {
        string? sql = Marshal.PtrToStringUTF8(Sqlite.Call("sqlite3_sql", statement));
        if (sql?.Contains("attach", StringComparison.OrdinalIgnoreCase) != true)
        {
            return;
        }

        try
        {
            AddAttached(Sqlite.Call("sqlite3_db_handle", statement));
        }
        catch (DatabaseException failure)
        {
            gaps.Add(GapKind.NotCompared, $"An attached database is not compared: {failure.Message}.", RowGaps.CheckInTest);
        }

        calls.OpeningDatabase?.Invoke();
    }

    private void AddAttached(nint connection)
    {
        foreach ((string name, string path) in SqliteSession.AttachedTo(Sqlite, connection))
        {
            if (path is [])
            {
                gaps.Add(GapKind.NotCompared, $"The attached database {name} is not compared, because it has no file.", "Attach a file.");
            }
            else if (!_attachedFiles.Contains(path))
            {
                _attachedFiles.Add(path);
            }
        }
    }

    private bool IsKnown(ObservedCall call) => call.Protocol.Name == CallProtocol.Sqlite.Name
        ? _inSqlite is not []
        : _onServers.Exists(known => known.Server.Name == call.Server || known.Server == process.Machine);

    private bool TryMark(CallProtocol protocol, Machine server, int port, DatabaseLogin login, Predicate<IMarkedDatabase> mark)
    {
        if (_onServers.Exists(known => known.Server == server && known.Port == port && known.Rows.Adopt(login)))
        {
            return true;
        }

        IMarkedDatabase? rows = Caller.Unsimulated(() =>
            KnownServer.Of(protocol)?.CreateRows?.Invoke(new LoopbackServer(process, server, port, variablesOf(server)), login, gaps));
        if (rows is null)
        {
            return true;
        }

        _onServers.Add((server, port, rows));
        if (mark(rows))
        {
            return true;
        }

        _onServers.RemoveAll(known => known.Rows == rows);
        return false;
    }

    private SqliteSession? NextSqliteSession() => Sqlite.Connections.ToArray()
        .Select(connection => new SqliteSession(Sqlite, SqliteSession.DatabaseOf(Sqlite, connection.Handle), connection.Handle))
        .Concat(_attachedFiles.Select(path => new SqliteSession(Sqlite, path, original: 0)))
        .FirstOrDefault(session => !_inSqlite.Contains(session.Database));
}
