using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Rows;
using SimGraph.Hosting.Model.Servers.MySql;
using SimGraph.Hosting.Model.Servers.PostgreSql;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>Compares and restores the rows of all databases that a test process uses. Its methods block a thread of that process.</summary>
internal sealed class CommittedRows(HostedProcess process, CallWatch calls, Func<Machine, IReadOnlyDictionary<string, string>> variablesOf)
{
    private const int ChangesMax = 5000;

    private readonly List<object> _known = [];
    private readonly List<IMarkedDatabase> _databases = [];
    private readonly List<string> _notes = [];
    private bool _isIncomplete;

    public IReadOnlyList<CoverageGap> Gaps =>
        _notes.ConvertAll(note => new CoverageGap(_isIncomplete ? GapKind.Unreadable : GapKind.NotCompared, note, string.Empty));

    /// <summary>Remembers the current rows. A database that the process opens later is marked before its first statement.</summary>
    public void Mark()
    {
        process.Assemblies.Sqlite.Writes.Restart(process.Assemblies.Sqlite);
        calls.OpeningDatabase = MarkNewDatabases;
        MarkNewDatabases();
    }

    /// <summary>Returns the changes since <see cref="Mark"/>.</summary>
    public IReadOnlyList<RowChange> Changes()
    {
        List<RowChange> changes = [];
        bool isKnown = !_isIncomplete && _databases.TrueForAll(one => Try(one, "compared", () => changes.AddRange(one.ReadChanges())));
        if (changes.Count > ChangesMax)
        {
            Note($"Requests that change more than {ChangesMax} rows are not compared.");
            isKnown = false;
        }

        return isKnown ? changes : [new RowChange(string.Empty, string.Empty) { Kind = RowChangeKind.Unknown }];
    }

    /// <summary>Undoes the changes since <see cref="Mark"/>. Returns false if that fails, for example because of a leaked lock.</summary>
    public bool Restore() => _databases.TrueForAll(database => Try(database, "restored", database.Restore));

    /// <summary>Closes the connections, which would prevent the test from dropping its database.</summary>
    public void Close()
    {
        calls.OpeningDatabase = null;
        _databases.ForEach(static database => database.Close());
        _databases.Clear();
    }

    private void MarkNewDatabases()
    {
        // Other threads may change both lists while a database is marked.
        foreach ((CallProtocol kind, Machine server, int port, string user, string name) in calls.Sessions.ToArray())
        {
            if (kind == MySqlConversation.Traits && server.IsOn && IsNew((server, port, user, name)))
            {
                var session = new MySqlSession(() => new LoopbackLink(process, server, port), user, variablesOf(server));
                Add(new MySqlRows(server.Name, session, table => IsNew((server, port, table))));
            }

            // A session on a template would make CREATE DATABASE fail.
            if (kind == PostgresConversation.Traits && server.IsOn && name != "template1" && IsNew((server, port, name)))
            {
                Add(new PostgresRows(name, user, role => new PostgresSession(new LoopbackLink(process, server, port), role, name)));
            }
        }

        List<(nint Handle, int Owner)> connections = process.Assemblies.Sqlite.Connections;
        while (connections.Find(one => IsNew(SqliteSession.DatabaseOf(process.Assemblies.Sqlite, one.Handle))) is (not 0 and var handle, _))
        {
            Add(new SqliteRows(new SqliteSession(process.Assemblies.Sqlite, handle), process.Assemblies.Sqlite.Writes));
        }
    }

    private bool IsNew(object identity)
    {
        if (_known.Contains(identity))
        {
            return false;
        }

        _known.Add(identity);
        return true;
    }

    private void Add(IMarkedDatabase database)
    {
        if (Try(database, "compared", () => database.Mark().ForEach(Note)))
        {
            _databases.Add(database);
            return;
        }

        _isIncomplete = true;
        database.Close();
    }

    private bool Try(IMarkedDatabase database, string purpose, Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (IOException failure)
        {
            Note($"The rows of the database {database.Name} could not be {purpose}: {failure.Message}.");
            return false;
        }
    }

    private void Note(string text)
    {
        if (!_notes.Contains(text))
        {
            _notes.Add(text);
        }
    }
}
