using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>Lists the tables of all databases that a session can see.</summary>
/// <param name="database">The application's database, whose tables need no qualified names in reports.</param>
internal sealed class MySqlCatalog(string database)
{
    /// <summary>Selects the names of the stored functions that may write. The server does not check what a function declares.</summary>
    public const string WritingFunctions = """
        select routine_name from information_schema.routines where routine_type = 'FUNCTION' and routine_schema not in ('mysql', 'sys')
          and coalesce(lower(routine_definition) regexp 'insert|update|delete|replace|call', true) order by 1
        """;

    private const string IsOwn = "table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema')";
    private const string Counters = "show global status where variable_name regexp '^Com_(create|alter|drop|rename)_(table|db)$'";

    private const string Tables = $"""
        select table_schema, table_name from information_schema.tables
        where {IsOwn} and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by 1, 2
        """;

    private const string Columns = $"""
        select table_schema, table_name, column_name, data_type, column_key = 'PRI', extra like '%auto_increment%'
        from information_schema.columns where {IsOwn} and coalesce(generation_expression, '') = '' order by ordinal_position
        """;

    private const string ForeignKeys = $"""
        select table_schema, table_name, column_name, referenced_table_schema, referenced_table_name
        from information_schema.key_column_usage where {IsOwn} and referenced_table_name is not null order by 4, 5
        """;

    private string? _version;

    public void Forget() => _version = null;

    /// <summary>Returns null if no statement has changed a definition since the previous call.</summary>
    public List<MySqlTable>? ReadIfChanged(MySqlSession session)
    {
        string version = string.Join(' ', session.Query(Counters).Select(static row => row[1]));
        if (version == _version)
        {
            return null;
        }

        List<string?[]> tables = session.Query(Tables), columns = session.Query(Columns), keys = session.Query(ForeignKeys);
        _version = version;
        return tables.ConvertAll(row => TableOf(row[0]!, row[1]!));

        string NameOf(string schema, string name) =>
            schema != database && tables.Count(row => row[1] == name) > 1 ? $"{schema}.{name}" : name;

        MySqlTable TableOf(string schema, string name)
        {
            string sql = $"{TableLayout.Quote(schema)}.{TableLayout.Quote(name)}";
            bool isReferenced = keys.Exists(key => key[3] == schema && key[4] == name);
            var table = new MySqlTable(new TableLayout(NameOf(schema, name), sql, isReferenced));
            foreach (string?[] row in columns.Where(row => row[0] == schema && row[1] == name))
            {
                string?[]? key = keys.Find(key => key[0] == schema && key[1] == name && key[2] == row[2]);
                string? references = key is null ? null : NameOf(key[3]!, key[4]!);
                table.AddColumn(new TableColumn(row[2]!, IsKey: row[4] == "1", IsSerial: row[5] == "1", references), type: row[3]!);
            }

            return table;
        }
    }
}
