using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>Edits a table of SQLite, in which each value has a type of its own.</summary>
internal sealed class SqliteEditor(SqliteSession session, TableLayout layout) : RowEditor(layout)
{
    protected override string KeyText => string.Join(
        "||'/'||",
        from column in Layout.Columns
        where column.IsKey
        let sql = TableLayout.Quote(column.Name)
        select $"case typeof({sql}) when 'text' then {sql} else quote({sql}) end");

    protected override string NextSerial => "null";

    protected override string OnConflict => "or abort";

    protected override List<string?[]> Query(string sql) => [.. session.Query(sql)];

    protected override T Compute<T>(Func<T> work) => Caller.Unsimulated(work);

    protected override void InTransaction(Action action) => session.Edit(action);

    protected override List<EditedColumn> ReadRow(string condition)
    {
        IEnumerable<string> pairs = Layout.Columns.Select(static column => TableLayout.Quote(column.Name))
            .Select(static sql => $"{SqliteTable.LiteralOf(sql)}, typeof({sql})");
        string[] row = session.Query($"select {string.Join(',', pairs)} from {Layout.Sql} where {condition}")[0];
        return [.. Layout.Columns.Zip(row.Chunk(2), static (column, pair) => new EditedColumn(column, pair[0], Type: pair[1]))];
    }

    protected override List<string?[]> ReadUniqueColumns() => Query($"""
        select i.name, c.name from pragma_index_list({TableLayout.Literal(Layout.Name)}, 'main') i, pragma_index_info(i.name, 'main') c
        where i."unique" order by i.seq, c.seqno
        """);
}
