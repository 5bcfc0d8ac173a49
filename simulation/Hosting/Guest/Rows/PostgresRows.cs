// Nothing is copied, and no trigger is added. One session keeps the snapshot of the mark, and another sees the present. Each version
// of a row carries the transactions that have created and ended it, so the server sends only the versions that have changed since the mark.

using System.Globalization;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Rows;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>The committed rows of a PostgreSQL database.</summary>
/// <param name="name">The name of the database.</param>
/// <param name="user">A role that can log in.</param>
/// <param name="connect">Creates a session for a role.</param>
internal sealed class PostgresRows(string name, string user, Func<string, PostgresSession> connect) : IMarkedDatabase
{
    // The server reads each table once for the mark.
    private const int TableMebibytesMax = 16;
    private const int AttemptsMax = 3;
    private const string NoSuchDatabase = "3D000", NoSuchRole = "28000", ConcurrentUpdate = "40001";
    private const string Begin = "begin isolation level repeatable read; select txid_current_snapshot();";

    // Identifiers below 16384 belong to the system. Before version 12, there is no column attgenerated.
    private const string Catalog = """
        select c.oid, c.oid::regclass, c.relfilenode, pg_relation_size(c.oid), c.oid in (select confrelid from pg_constraint), attname,
          attnum = any(i.indkey), attidentity <> '' or pg_get_expr(adbin, adrelid) like 'nextval(%'
        from pg_class c join pg_attribute a on attrelid = c.oid and attrelid >= 16384 and attnum > 0 and not attisdropped
          left join pg_index i on indrelid = c.oid and indisprimary left join pg_attrdef on adrelid = c.oid and adnum = attnum
        where relkind = 'r' and relpersistence <> 't' and (adbin is null or coalesce(to_json(a) ->> 'attgenerated', '') = '')
        order by c.oid, attnum;
        """;

    private readonly List<Table> _tables = [];
    private readonly List<Table> _paged = [];
    private PostgresSession _past = connect(user);
    private PostgresSession _present = connect(user);
    private string _markAge = string.Empty;
    private string? _comparedSnapshot;
    private bool _hasConflict;

    public string Name => name;

    public List<string> Mark()
    {
        List<string> notes = [];
        if (!TryConnect())
        {
            return notes;
        }

        // The return to the savepoint releases the locks on the tables, but keeps the snapshot.
        List<string?[]> rows = _past.Query($"{Begin} savepoint mark; {Catalog} rollback to mark");
        _comparedSnapshot = rows[0][0]!;
        _markAge = $"age('{unchecked((uint)Number(_comparedSnapshot.Split(':')[0]))}'::xid)";
        Table? table = null;
        foreach (string?[] row in rows.Skip(1))
        {
            if (table?.Id != row[0])
            {
                table = new Table(row[0]!, row[2]!, new(row[1]!.Replace("\"", null, StringComparison.Ordinal), row[1]!, row[4] == "t"));
                if (Number(row[3]!) > TableMebibytesMax << 20)
                {
                    notes.Add($"The table {table.Layout.Name} is not compared, because it has more than {TableMebibytesMax} MiB.");
                }
                else
                {
                    _tables.Add(table);
                    _paged.AddRange(Number(row[3]!) >= PostgresPages.TableBytesMin ? [table] : []);
                }
            }

            table!.Layout.Columns.Add((row[5]!, IsKey: row[6] == "t", IsSerial: row[7] == "t"));
        }

        if (_paged is not [] && !PostgresPages.TryPrepare(_present, _paged.Select(static one => one.Layout.Sql)))
        {
            _paged.Clear();
        }

        if (_tables is [])
        {
            Close();
        }

        return notes;
    }

    public List<RowChange> ReadChanges()
    {
        CompareAnd(static () => string.Empty);
        return [.. _tables.SelectMany(static table => table.Changes)];
    }

    public void Restore()
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                CompareAnd(() => "set local session_replication_role = replica;" + string.Concat(_tables.Select(static one => one.Undo())));
                return;
            }
            catch (IOException) when (attempt < AttemptsMax && _hasConflict)
            {
                // Background work has changed a row after the comparison.
            }
        }
    }

    public void Close()
    {
        _past.Close();
        _present.Close();
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>Changes to the role that has created the cluster, which sees all rows. Returns false if the database is gone.</summary>
    private bool TryConnect()
    {
        try
        {
            if (_past.Query("select pg_get_userbyid(10)") is [[{ } owner]] && owner != user)
            {
                Close();
                (_past, _present) = (connect(owner), connect(owner));
            }

            return true;
        }
        catch (IOException) when (_past.ErrorCode is NoSuchDatabase or NoSuchRole)
        {
            Close();
            return false;
        }
    }

    /// <summary>Updates the changes of all tables, and executes further statements in the same transaction.</summary>
    private void CompareAnd(Func<string> statements)
    {
        if (_tables is [])
        {
            return;
        }

        try
        {
            if (_present.Query(Begin)[0][0] is var snapshot && snapshot != _comparedSnapshot)
            {
                Compare();
                _comparedSnapshot = snapshot;
            }

            _present.Query($"{statements()} commit");
        }
        catch (IOException)
        {
            _hasConflict = _present.ErrorCode == ConcurrentUpdate;
            _present.Query("rollback");
            _past.Query("rollback to mark");
            throw;
        }
    }

    private void Compare()
    {
        _paged.ForEach(table => table.Pages = PostgresPages.ConditionOf(_present, table.Id));

        // The column xmax may also name a lock, an aborted transaction or a group of transactions. Such a version is in both snapshots.
        string isRecent = $"age(xmin) <= {_markAge}";
        string mayHaveEnded = $"xmax <> '0' and (age(xmax) <= {_markAge} or mxid_age(xmax) > 0)";
        List<string?[]> past = _past.Query(
            string.Concat(_tables.Select(table => table.Select($"{isRecent} or {mayHaveEnded}"))) + "rollback to mark");
        _tables.ForEach(table => table.Before = past.FindAll(row => row[0] == table.Id));

        // TRUNCATE gives a table a new file, and hides its rows from older snapshots.
        string files = string.Join(',', _tables.Select(static table => $"pg_relation_filenode({table.Id})"));
        List<string?[]> present = _present.Query($"select array[{files}];" + string.Concat(_tables.Select(table =>
            table.Select(isRecent) + (table.Before is [] ? null : table.Select($"{Table.IsAmong(table.Before)} and not {isRecent}")))));
        if (present[0][0] != $"{{{string.Join(',', _tables.Select(static table => table.File))}}}")
        {
            throw new IOException("a table has been truncated or rewritten");
        }

        foreach (Table table in _tables)
        {
            table.After = present.FindAll(row => row[0] == table.Id);
            table.Changes = (table.Before, table.After) is ([], []) ? []
                : Caller.Unsimulated(() => table.Layout.Compare(table.Before.Select(Table.ValuesOf), table.After.Select(Table.ValuesOf)));
        }
    }

    /// <summary>Its rows begin with its identifier and the position of their version.</summary>
    private sealed record Table(string Id, string File, TableLayout Layout)
    {
        public string Pages { get; set; } = "true";

        public List<string?[]> Before { get; set; } = [];

        public List<string?[]> After { get; set; } = [];

        public List<RowChange> Changes { get; set; } = [];

        public static string?[] ValuesOf(string?[] row) => row[2..];

        public static string IsAmong(List<string?[]> rows) =>
            $"ctid = any('{{{string.Join(',', rows.Select(static row => $"\"{row[1]}\""))}}}')";

        public string Select(string condition) =>
            $"select {Id},ctid,{Layout.ColumnList} from only {Layout.Sql} where {Pages} and ({condition});";

        public string Undo()
        {
            if (Changes is [])
            {
                return string.Empty;
            }

            string rows = string.Join(',', Before.Select(static row => $"({string.Join(',', ValuesOf(row).Select(TableLayout.Literal))})"));
            return $"delete from only {Layout.Sql} where {IsAmong(After)};"
                + (Before is [] ? null : $"insert into {Layout.Sql} ({Layout.ColumnList}) overriding system value values {rows};");
        }
    }
}
