// SQLite keeps no old versions, so the mark is a copy. SQLite prints it as literals, in blocks of rows. Only the written blocks
// are read again, and only those that differ are parsed.

using System.Globalization;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Guest.Sqlite;
using SimGraph.Hosting.Model.Rows;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>The committed rows of a SQLite database.</summary>
internal sealed class SqliteRows(SqliteSession session, SqliteWrites written) : IMarkedDatabase
{
    private const int RowsMax = 20_000;
    private const int BlockBits = SqliteWrites.BlockBits;

    // A virtual table has no root page, and manages the tables whose names begin with its own.
    private const string Catalog = """
        select name, sql like '%)%without%rowid%',
          exists(select 1 from sqlite_master o, pragma_foreign_key_list(o.name) k where o.rootpage > 0 and k."table" like m.name)
        from sqlite_master m where type = 'table' and rootpage > 0 and name not glob 'sqlite_*'
          and not exists(select 1 from sqlite_master v where v.type = 'table' and v.rootpage = 0
            and substr(m.name, 1, length(v.name) + 1) = v.name || '_')
        """;

    private readonly List<Table> _tables = [];
    private string? _comparedVersion;
    private string? _schema;

    public string Name => session.Name;

    public List<string> Mark()
    {
        List<string> notes = [];
        session.InTransaction(writes: false, () =>
        {
            foreach (string[] entry in session.Query(Catalog))
            {
                var layout = new TableLayout(entry[0], $"main.{TableLayout.Quote(entry[0])}", IsReferenced: entry[2] == "1");
                if (session.Query($"select 1 from {layout.Sql} limit 1 offset {RowsMax}") is not [])
                {
                    notes.Add($"The table {layout.Name} is not compared, because it has more than {RowsMax} rows.");
                    continue;
                }

                var table = new Table(layout, HasRowId: entry[1] == "0");
                List<string[]> columns = session.Query(
                    $"select name, pk, type like 'integer' from pragma_table_info({TableLayout.Literal(layout.Name)})");
                bool canNumber = table.HasRowId && !columns.Exists(static column => column[1] == "2");
                columns.ForEach(column => layout.Columns.Add((column[0], column[1] != "0", canNumber && column is [_, "1", "1"])));
                ReadBlocks(table, "1").ForEach(block => table.Marked[Number(block[0])] = block[1]);
                table.Count = Count(table.Layout.Sql);
                _tables.Add(table);
            }

            (_comparedVersion, _schema) = (session.Version, ReadSchemaVersion());
        });
        return notes;
    }

    public List<RowChange> ReadChanges()
    {
        session.InTransaction(writes: false, Compare);
        return Caller.Unsimulated(() =>
            _tables.SelectMany(static table => table.Layout.Compare(table.Before.Select(ValuesOf), table.After.Select(ValuesOf))).ToList());
    }

    public void Restore()
    {
        // Without a change, no lock for writing is needed, which a read-only database would refuse.
        session.InTransaction(writes: false, Compare);
        if (_tables.Exists(static table => table.Before.Count + table.After.Count > 0))
        {
            session.InTransaction(writes: true, () =>
            {
                Compare();
                _tables.ForEach(Undo);
            });
        }
    }

    public void Close() => session.Close();

    /// <summary>Splits text at the separators that are outside of quotes.</summary>
    private static List<string> Split(string text, char separator)
    {
        List<string> parts = [];
        (int start, bool isQuoted) = (0, false);
        for (int i = 0; i < text.Length; i++)
        {
            isQuoted ^= text[i] == '\'';
            if (text[i] == separator && !isQuoted)
            {
                parts.Add(text[start..i]);
                start = i + 1;
            }
        }

        return [.. parts, text[start..]];
    }

    private static string?[] ValuesOf(string row) => [.. Split(row, ',').Skip(1).Select(static literal => literal switch
    {
        "NULL" => null,
        ['\'', .. var text, _] => text.Replace("''", "'", StringComparison.Ordinal),
        _ => literal,
    })];

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private long Count(string source) => Number(session.Query($"select count(*) from {source}")[0][0]);

    private string ReadSchemaVersion() => session.Query("pragma schema_version")[0][0];

    private List<string[]> ReadBlocks(Table table, string condition)
    {
        string position = table.HasRowId ? "_rowid_" : "0";
        string values = string.Concat(table.Layout.Columns.Select(static column => $"||','||quote({TableLayout.Quote(column.Name)})"));
        return session.Query(
            $"select {position}>>{BlockBits}, group_concat({position}{values}, ';') from {table.Layout.Sql} where {condition} group by 1");
    }

    private void Compare()
    {
        string? version = session.Version;
        if (version is not null && version == _comparedVersion)
        {
            return;
        }

        // VACUUM and changes of the schema rewrite rows without a report.
        bool hasSameSchema = ReadSchemaVersion() == _schema;
        foreach (Table table in _tables.Where(table => !hasSameSchema || !TryCompareWritten(table)))
        {
            table.Compare([.. table.Marked.Values], ReadBlocks(table, "1"));
        }

        _comparedVersion = version;
    }

    private bool TryCompareWritten(Table table)
    {
        if (!table.HasRowId || written.BlocksOf(table.Layout.Name) is not { } blocks)
        {
            return false;
        }

        table.Compare(
            [.. blocks.Where(table.Marked.ContainsKey).Select(block => table.Marked[block])],
            [.. blocks.SelectMany(block => ReadBlocks(table, RangeOf(block)))]);

        // Each unreported change removes a row. In a table without any reported write, it removes all of them.
        return blocks is [] ? table.Count == 0 || Count($"(select 1 from {table.Layout.Sql} limit 1)") == 1
            : Count(table.Layout.Sql) == table.Count + table.After.Count - table.Before.Count;

        static string RangeOf(long block) => string.Create(
            CultureInfo.InvariantCulture, $"_rowid_ between {block << BlockBits} and {(block << BlockBits) | ((1 << BlockBits) - 1)}");
    }

    private void Undo(Table table)
    {
        string columns = (table.HasRowId ? "_rowid_," : null) + table.Layout.ColumnList;
        foreach (string row in table.After)
        {
            string condition = table.HasRowId ? $"_rowid_ = {Split(row, ',')[0]}" : $"(0,{columns}) is ({row})";
            session.Query($"delete from {table.Layout.Sql} where {condition}");
        }

        foreach (string row in table.Before)
        {
            session.Query($"insert into {table.Layout.Sql} ({columns}) values ({(table.HasRowId ? row : row["0,".Length..])})");
        }
    }

    /// <summary>Each of its rows is a list of literals, which begins with the row identifier or 0.</summary>
    private sealed record Table(TableLayout Layout, bool HasRowId)
    {
        public SortedList<long, string> Marked { get; } = [];

        public long Count { get; set; }

        public List<string> Before { get; set; } = [];

        public List<string> After { get; set; } = [];

        public void Compare(List<string> marked, List<string[]> current) => (Before, After) = Caller.Unsimulated(() =>
        {
            List<string> blocks = current.ConvertAll(static block => block[1]);
            string[] before = [.. marked.Except(blocks).SelectMany(static block => Split(block, ';'))];
            string[] after = [.. blocks.Except(marked).SelectMany(static block => Split(block, ';'))];
            return (before.Except(after).ToList(), after.Except(before).ToList());
        });
    }
}
