using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Edits a table of PostgreSQL.</summary>
internal sealed class PostgresEditor(IDatabaseServer server, PostgresSession session, TableLayout layout) : RowEditor(layout)
{
    protected override string KeyText => $"concat_ws('/',{string.Join(',', KeyNames.Select(TableLayout.Quote))})";

    private IEnumerable<string> KeyNames => Layout.Columns.Where(static column => column.IsKey).Select(static column => column.Name);

    private string Id => $"{TableLayout.Literal(Layout.Sql)}::regclass";

    protected override List<string?[]> Query(string sql) => session.Query(sql);

    protected override T Compute<T>(Func<T> work) => server.Compute(work);

    protected override void InTransaction(Action action)
    {
        Query("begin");
        try
        {
            action();
            Query("commit");
        }
        catch (DatabaseException)
        {
            Query("rollback");
            throw;
        }
    }

    protected override List<EditedColumn> ReadRow(string condition)
    {
        string?[] values = Query($"select {Layout.ColumnList} from {Layout.Sql} where {condition}") is [var row] ? row
            : throw new DatabaseException("the row has been deleted");

        // A domain counts as its base type. The modifier of a text is its length with a header of four bytes.
        List<string?[]> types = Query($"""
            select attname, coalesce(nullif(typbasetype, 0), atttypid)::regtype, nullif(greatest(atttypmod, typtypmod), -1) - 4
            from pg_attribute join pg_type t on t.oid = atttypid where attrelid = {Id}
            """);
        return
        [
            .. from column in Layout.Columns.Index()
               from type in types
               where type[0] == column.Item.Name
               select new EditedColumn(column.Item, TableLayout.Literal(values[column.Index]), type[1]!, LengthOf(type[2])),
        ];
    }

    // An expression such as lower(email) has no entry in indkey.
    protected override List<string?[]> ReadUniqueColumns() => Query($"""
        select indexrelid, attname from pg_index, generate_series(0, indnkeyatts - 1) place, pg_attribute
        where indrelid = {Id} and indisunique and attrelid = indrelid
          and (attnum = indkey[place] or indkey[place] = 0 and indexprs::text like '%:varattno ' || attnum || ' %')
        order by indexrelid, place, attnum
        """);
}
