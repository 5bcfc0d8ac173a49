using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>Edits a table of MySQL or MariaDB.</summary>
internal sealed class MySqlEditor(IDatabaseServer server, MySqlSession session, MySqlTable table) : RowEditor(table.Layout)
{
    protected override string KeyText => $"concat_ws('/',{string.Join(',', table.ColumnTexts.Where((_, i) => Layout.Columns[i].IsKey))})";

    protected override string NextSerial => "null";

    protected override List<string?[]> Query(string sql) => session.Query(sql);

    protected override T Compute<T>(Func<T> work) => server.Compute(work);

    protected override string LiteralOf(string? value, int column) => value is null ? "NULL" : table.Literal(value, column);

    protected override void InTransaction(Action action)
    {
        // The session is otherwise lenient, so that it can restore any row.
        Query("set @mode = @@sql_mode, sql_mode = concat(@@sql_mode, ',STRICT_ALL_TABLES'), foreign_key_checks = 1; start transaction");
        try
        {
            action();
            Query("commit");
        }
        finally
        {
            Query("rollback; set sql_mode = @mode, foreign_key_checks = 0");
        }
    }

    protected override List<EditedColumn> ReadRow(string condition)
    {
        string?[] values = Query($"select {string.Join(',', table.ColumnTexts)} from {Layout.Sql} where {condition}")[0];
        List<string?[]> definitions = Query($"show columns from {Layout.Sql}");
        return
        [
            .. from column in Layout.Columns.Index()
               from definition in definitions
               where definition[0] == column.Item.Name
               let type = definition[1]!.Split('(', ')', ' ')
               let literal = LiteralOf(values[column.Index], column.Index)
               select new EditedColumn(column.Item, literal, type[0], LengthOf(type.ElementAtOrDefault(1))),
        ];
    }

    protected override List<string?[]> ReadUniqueColumns() =>
        Query($"show index from {Layout.Sql} where non_unique = 0").ConvertAll(static row => new[] { row[2], row[4] });
}
