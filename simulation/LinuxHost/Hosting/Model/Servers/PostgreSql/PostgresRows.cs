// No trigger is added. One session keeps the snapshot of the mark, and another sees the present. Each version of a row carries the
// transactions that have created and ended it, so the server sends only the versions that have changed since the mark. Small tables are
// also copied, in case a request truncates them or needs the sessions to end.

using System.Globalization;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>The committed rows of a PostgreSQL database.</summary>
internal sealed class PostgresRows(IDatabaseServer server, DatabaseLogin login, RowGaps gaps) : IMarkedDatabase
{
    // The server reads each table once for the mark.
    private const int TableMebibytesMax = 16;
    private const int AttemptsMax = 3;
    private const string NoSuchDatabase = "3D000", AcceptsNoConnections = "55000";
    private const string Begin = "begin isolation level repeatable read; select txid_current_snapshot();";

    private readonly MarkedTables<PostgresTable> _tables = new(gaps);
    private PostgresSession? _past, _present;
    private PostgresCounts? _counts;
    private string? _markAge, _comparedSnapshot, _catalogVersion;
    private bool _isInUse;

    public string Name => login.Database;

    private PostgresSession Present => _present ??= new PostgresLogin(server, login).Open();

    private IEnumerable<PostgresTable> Candidates => _tables.Compared.Where(static table => table is not { Before: [], After: [] });

    public bool Adopt(DatabaseLogin other) => other.Database == Name;

    public bool Mark()
    {
        if (_present is null && !TryConnect())
        {
            return false;
        }

        // The snapshot of an earlier mark must end before VACUUM runs.
        _past?.Query("rollback");
        _past?.Close();
        (_past, _counts) = (null, null);
        _tables.Clear();
        _comparedSnapshot = Present.Query($"{Begin} savepoint mark")[0][0]!;
        long oldestTransaction = long.Parse(_comparedSnapshot.Split(':')[0], CultureInfo.InvariantCulture);
        _markAge = $"age('{unchecked((uint)oldestTransaction)}'::xid)";
        _catalogVersion = Present.Query(PostgresCatalog.Version)[0][0];
        PostgresCatalog.Read(Present, gaps, server.IsAccepted).ForEach(MarkTable);
        if (!_tables.Compared.Exists(static table => table.IsInSnapshot))
        {
            Present.Query("rollback");
            return true;
        }

        // The return to the savepoint releases the locks on the tables, but keeps the snapshot.
        Present.Query("rollback to mark");
        _past = Present;
        _present = new PostgresLogin(server, login).Open();
        List<PostgresTable> paged = _tables.Compared.FindAll(static table => table.Bytes >= PostgresPages.TableBytesMin);
        if (paged is not [] && PostgresPages.TryPrepare(Present, paged.Select(static table => table.Layout.Sql)))
        {
            paged.ForEach(static table => table.Pages = "true");
        }

        return true;
    }

    public void OnSending(ObservedCall call)
    {
        if (_isInUse || call.Server != server.Name || !server.Compute(() => call.Statements.Any(IsBlockedBySessions)))
        {
            return;
        }

        Close();
        (_past, _present, _counts, _comparedSnapshot) = (null, null, null, null);
        _tables.OmitAll(static table => table.Copy is null, "it has no copy, and a request waits for the end of all snapshots");
        _tables.Compared.ForEach(static table => table.IsInSnapshot = false);
    }

    public List<RowChange> ReadChanges()
    {
        CompareAnd(static () => string.Empty);
        return server.Compute(() => Candidates
            .GroupBy(static table => (table.Layout.Name, table.Layout.ColumnList)).SelectMany(PostgresTable.Compare).ToList());
    }

    public RowEditor? EditorOf(string table) =>
        _tables.Find(table) is { } found ? new PostgresEditor(server, Present, found.Layout with { Sql = found.RootSql }) : null;

    public void Restore()
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                CompareAnd(Undo);
                return;
            }
            catch (DatabaseException failure) when (attempt < AttemptsMax && failure.Code == PostgresSession.ConcurrentUpdate)
            {
                // Background work has changed a row after the comparison.
            }
        }
    }

    public bool DropCreatedTables()
    {
        string[] created = _tables.Created;
        Array.ForEach(created, table => Present.Query($"drop table if exists {table} cascade"));
        return created is not [];
    }

    public void Close()
    {
        _past?.Close();
        _present?.Close();
    }

    private bool IsBlockedBySessions(SqlStatement sql) => sql.Facts.Outline.ToUpperInvariant().Split(' ', 3) switch
    {
        ["CREATE" or "ALTER" or "DROP", "DATABASE", _] => new SqlReader(sql.Text).Mentions(Name),
        ["CREATE" or "REINDEX", ..] or ["ALTER", "TABLE", _] => new SqlReader(sql.Text).Mentions("CONCURRENTLY"),
        _ => false,
    };

    private bool TryConnect()
    {
        // A session on this template would make CREATE DATABASE fail.
        if (Name == "template1")
        {
            return false;
        }

        try
        {
            _present = new PostgresLogin(server, login).Open();
        }
        catch (DatabaseException failure) when (failure.Code is NoSuchDatabase or AcceptsNoConnections)
        {
            return false;
        }

        // A standby only repeats the changes of its primary.
        return Present.Query("select pg_is_in_recovery()") is [["f"]];
    }

    private void MarkTable(PostgresTable table)
    {
        if (table.Bytes > TableMebibytesMax << 20)
        {
            _tables.OmitLarge(table, $"{TableMebibytesMax} MiB");
            return;
        }

        if (table.Bytes > 0)
        {
            table.Copy = table.Bytes + table.ToastBytes < PostgresPages.TableBytesMin ? Present.Query(table.Select()) : null;
        }

        table.IsInSnapshot = table.Copy is not [];
        _tables.Add(table);
    }

    private string Undo()
    {
        string statements = server.Compute(() => string.Concat(Candidates.Select(static table => table.Undo())));
        if (statements is [])
        {
            return statements;
        }

        List<string?[]> triggers = Present.Query(PostgresCatalog.ReplicaTriggers);
        string disable = string.Concat(triggers.Select(static row => row[0]));
        string enable = string.Concat(triggers.Select(static row => row[1]));
        return $"set local session_replication_role = replica; {disable}{statements}{enable}";
    }

    /// <summary>Updates the changes of all tables, and executes further statements in the same transaction.</summary>
    private void CompareAnd(Func<string> statements)
    {
        _isInUse = true;
        try
        {
            string? snapshot = Present.Query(Begin)[0][0];
            if (snapshot != _comparedSnapshot)
            {
                FollowCatalog();
                Compare();
                _comparedSnapshot = snapshot;
            }

            Present.Query($"{statements()} commit");
        }
        catch (DatabaseException failure) when (failure.Code is not null)
        {
            _present?.Query("rollback");
            _past?.Query("rollback to mark");
            throw;
        }
        finally
        {
            _isInUse = false;
        }
    }

    private void FollowCatalog()
    {
        string?[] state = Present.Query($"{PostgresCatalog.Version}, exists(select from pg_largeobject_metadata)")[0];
        if (state[0] != _catalogVersion)
        {
            _tables.Follow(PostgresCatalog.Read(Present, gaps, server.IsAccepted));
            _catalogVersion = state[0];
            _counts = null;

            // Each refresh updates the view's entry in the catalog.
            Present.Query($"select relname from pg_class where relkind = 'm' and age(xmin) <= {_markAge} order by oid")
                .ForEach(row => gaps.AddTable(row[0]!, "it is a materialized view, which cannot be restored"));
        }

        if (state[1] == "t")
        {
            gaps.AddTable("pg_largeobject", "large objects belong to the system catalog");
        }
    }

    private void Compare()
    {
        string isRecent = $"age(xmin) <= {_markAge}";
        _counts ??= new PostgresCounts(Present, _tables.Compared, isRecent);
        List<PostgresTable> tables = _counts.FindChanged();
        _tables.Compared.ForEach(static table => (table.Before, table.After) = ([], []));
        foreach (PostgresTable table in tables.Where(static table => table.Pages is not null))
        {
            table.Pages = PostgresPages.ConditionOf(Present, table.Id);
        }

        // The column xmax may also name a lock, an aborted transaction or a group of transactions. Such a version is in both snapshots.
        string mayHaveEnded = $"xmax <> '0' and (age(xmax) <= {_markAge} or mxid_age(xmax) > 0)";
        string selectPast = string.Concat(
            tables.Where(static table => table.IsInSnapshot).Select(table => table.Select($"{isRecent} or {mayHaveEnded}")));
        List<string?[]> past = _past?.Query($"{selectPast} rollback to mark") ?? [];
        tables.ForEach(table => table.Before = table.IsInSnapshot ? table.OwnRows(past) : table.Copy!);

        List<string?[]> present = Present.Query(string.Concat(tables.Select(table => table.SelectPresent(isRecent))));
        tables.ForEach(table => table.After = table.OwnRows(present));
    }
}
