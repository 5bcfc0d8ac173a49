using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>Lists the tables of a SQLite database.</summary>
internal static class SqliteCatalog
{
    // A virtual table has no root page.
    private const string Tables = """
        select name, rootpage = 0, sql like '%)%without%rowid%' from sqlite_master where type = 'table' and name not glob 'sqlite_*'
        """;

    private const string ForeignKeys = """
        select child.name, k."from", parent.name from sqlite_master child, pragma_foreign_key_list(child.name) k, sqlite_master parent
        where child.type = 'table' and child.rootpage > 0 and parent.type = 'table' and parent.name = k."table" collate nocase
        """;

    public static List<SqliteTable> Read(SqliteSession session, RowGaps gaps)
    {
        List<string[]> entries = session.Query(Tables), keys = session.Query(ForeignKeys);
        List<string[]> virtualTables = entries.FindAll(static entry => entry[1] == "1");
        virtualTables.ForEach(entry => gaps.AddTable(entry[0], "it is a virtual table"));

        // A virtual table keeps its data in shadow tables.
        List<string[]> kinds = virtualTables is [] ? [] : session.Query("pragma main.table_list");
        entries.RemoveAll(entry => entry[1] == "1" || kinds.Exists(kind => kind[1] == entry[0] && kind[2] == "shadow"));
        return entries.ConvertAll(entry => ReadTable(session, entry[0], hasRowId: entry[2] == "0", keys));
    }

    private static SqliteTable ReadTable(SqliteSession session, string name, bool hasRowId, List<string[]> keys)
    {
        var layout = new TableLayout(name, $"main.{TableLayout.Quote(name)}", IsReferenced: keys.Exists(key => key[2] == name));
        List<string[]> columns = session.Query(
            $"select name, pk, type like 'integer' from pragma_table_info({TableLayout.Literal(name)}, 'main')");
        bool canNumber = hasRowId && !columns.Exists(static column => column[1] == "2");
        foreach (string[] column in columns)
        {
            string? references = keys.Find(key => key[0] == name && key[1] == column[0])?[2];
            bool isSerial = canNumber && column is [_, "1", "1"];
            layout.Columns.Add(new TableColumn(column[0], IsKey: column[1] != "0", isSerial, references));
        }

        return new SqliteTable(session, layout, hasRowId);
    }
}
