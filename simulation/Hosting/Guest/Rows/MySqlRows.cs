using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Rows;
using SimGraph.Hosting.Model.Servers.MySql;

// InnoDB does not show the versions of rows. So the mark is a copy, and a digest of each block of rows shows what must be read again.


namespace SimGraph.Hosting.Guest.Rows;

/// <summary>The committed rows of all tables that a user of MySQL or MariaDB can see.</summary>
/// <param name="name">The name of the server.</param>
/// <param name="session">A session that is not yet open.</param>
/// <param name="claim">Returns false for a table that another instance compares.</param>
internal sealed class MySqlRows(string name, MySqlSession session, Predicate<string> claim) : IMarkedDatabase
{
    private const int RowsMax = 20_000;

    // Triggers cannot be disabled, so a further round undoes what they have written.
    private const int RoundsMax = 4;

    private const string Settings = """
        set sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES,NO_AUTO_VALUE_ON_ZERO', time_zone = '+00:00', foreign_key_checks = 0,
          autocommit = 1, lock_wait_timeout = 2, innodb_lock_wait_timeout = 2, wait_timeout = 1000000;
        set names utf8mb4; set session transaction isolation level repeatable read;
        """;

    private const string IsOwn = "table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema')";

    private readonly List<MySqlTable> _tables = [];

    public string Name => name;

    public List<string> Mark()
    {
        session.Open();
        List<string> notes = [];
        foreach (MySqlTable table in ReadCatalog().Where(table => claim(table.Layout.Sql)))
        {
            if (session.Query($"select 1 from {table.Layout.Sql} limit {RowsMax}, 1") is [])
            {
                _tables.Add(table);
            }
            else
            {
                notes.Add($"The table {table.Layout.Name} is not compared, because it has more than {RowsMax} rows.");
            }
        }

        InTransaction(Refresh);
        _tables.ForEach(static table => table.Mark());
        return notes;
    }

    public List<RowChange> ReadChanges()
    {
        InTransaction(Refresh);
        return Caller.Unsimulated(() => _tables.SelectMany(static table => table.Changes()).ToList());
    }

    public void Restore() => InTransaction(() =>
    {
        for (int round = 0; round <= RoundsMax; round++)
        {
            Refresh();
            if (Caller.Unsimulated(() => string.Concat(_tables.Select(static table => table.Undo()))) is not [_, ..] undo)
            {
                return;
            }

            session.Query(undo);
        }

        throw new IOException("triggers change the restored rows");
    });

    public void Close() => session.Close();

    private List<MySqlTable> ReadCatalog()
    {
        List<string?[]> names = session.Query($"""
            {Settings} select table_schema, table_name from information_schema.tables
            where {IsOwn} and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by 1, 2
            """);
        List<string?[]> referenced = session.Query(
            $"select referenced_table_schema, referenced_table_name from information_schema.key_column_usage where {IsOwn}");
        List<string?[]> columns = session.Query($"""
            select table_schema, table_name, column_name, data_type, column_key = 'PRI', extra like '%auto_increment%'
            from information_schema.columns where {IsOwn} and coalesce(generation_expression, '') = '' order by ordinal_position
            """);
        return names.ConvertAll(names =>
        {
            string sql = $"{TableLayout.Quote(names[0]!)}.{TableLayout.Quote(names[1]!)}";
            var table = new MySqlTable(new TableLayout(names[1]!, sql, referenced.Exists(IsOfTable)));
            columns.FindAll(IsOfTable).ForEach(row => table.AddColumn(row[2]!, row[3]!, isKey: row[4] == "1", isSerial: row[5] == "1"));
            return table;

            bool IsOfTable(string?[] row) => (row[0], row[1]) == (names[0], names[1]);
        });
    }

    private void InTransaction(Action action)
    {
        session.Query("start transaction");
        try
        {
            action();
            session.Query("commit");
        }
        catch (IOException)
        {
            session.Query("rollback");
            throw;
        }
    }

    private void Refresh()
    {
        List<string?[]> digests = _tables is [] ? []
            : session.Query(string.Join(" union all ", _tables.Select(static (table, index) => table.SelectDigests(index))));
        foreach ((int index, MySqlTable table) in _tables.Index())
        {
            string number = $"{index}";
            table.Refresh(digests.FindAll(row => row[0] == number), session.Query);
        }
    }
}
