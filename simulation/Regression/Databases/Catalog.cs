using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>The tables of a database, and the statements that suspend their triggers and foreign keys within a transaction.</summary>
internal sealed record Catalog(List<Table> Tables, List<(string Table, string? Suspend, string? Resume)> Suspensions)
{
    /// <summary>The SQL that runs when a table or a view is written. That of a routine has no events.</summary>
    public ILookup<string, (WriteKinds Events, string Sql)> Definitions { get; init; } = DefinitionsOf([]);

    /// <summary>Null if the database has schemas. Otherwise it is the only qualifier that the names of its tables may have.</summary>
    public string? Qualifier { get; init; }

    /// <summary>The qualifiers with which a statement reaches the rest of the server.</summary>
    public IReadOnlyList<string> OtherDatabases { get; init; } = [];

    private Dictionary<string, string> Omitted { get; } = new(StringComparer.OrdinalIgnoreCase);

    public static DatabaseException Refusal(string table, string cause) => new(RefusalText(table, cause));

    /// <param name="rows">The name in reports; the number of its <see cref="WriteKinds"/>; the SQL.</param>
    public static ILookup<string, (WriteKinds Events, string Sql)> DefinitionsOf(IEnumerable<string?[]> rows) => rows.ToLookup(
        static row => row[0]!, static row => (Enum.Parse<WriteKinds>(row[1]!), row[2] ?? string.Empty), StringComparer.OrdinalIgnoreCase);

    /// <summary>Builds it from the results of three queries, in which 1 means true.</summary>
    /// <param name="tables">
    /// The name in statements; that of the partitioned table, or the same again; the name in reports; whether a foreign key refers to
    /// it; why it is omitted; why it is refused.
    /// </param>
    /// <param name="columns">The table; the four members of <see cref="TableColumn"/>; its type or encoding.</param>
    /// <param name="suspensions">The members of <see cref="Suspensions"/>.</param>
    /// <param name="columnOf">Receives the name and the last value of a column. One without a name is only restored.</param>
    /// <param name="gaps">Receives the omitted tables.</param>
    public static Catalog Of(
        List<string?[]> tables, List<string?[]> columns, List<string?[]> suspensions, Func<string, string, Column> columnOf, RowGaps gaps)
    {
        var catalog = new Catalog([], suspensions.ConvertAll(static row => (row[0]!, row[1], row[2])));
        ILookup<string?, string?[]> byTable = columns.ToLookup(static row => row[0]);
        foreach (string?[] row in tables)
        {
            (string sql, string root, string name, string? omission, string? refusal) = (row[0]!, row[1]!, row[2]!, row[4], row[5]);
            if (omission is not null || !byTable.Contains(root))
            {
                gaps.AddTable(name, catalog.Omitted[name] = omission ?? "it has no column that can be written");
                continue;
            }

            TableLayout layout = new(name, root, IsReferenced: row[3] == "1");
            layout.Columns.AddRange(byTable[root].Where(static one => one[1] is not null)
                .Select(static one => new TableColumn(one[1]!, IsKey: one[2] == "1", IsSerial: one[3] == "1", References: one[4])));
            catalog.Tables.Add(new Table(sql, layout, [.. byTable[root].Select(one => columnOf(one[1]!, one[5]!))]) { Refusal = refusal });
        }

        return catalog;
    }

    /// <summary>Returns the tables, views and routines that a name of a statement may mean, by their names in reports.</summary>
    public string[] Resolve(string[] parts)
    {
        bool isLocal = Qualifier is null ? parts.Length <= 2 : parts.Length == 1 || (parts.Length == 2 && parts[0] == Qualifier);
        if (!isLocal)
        {
            return [];
        }

        // Reports omit the default schema.
        string full = string.Join('.', parts), last = parts[^1];
        if (Array.Find([full, last], IsKnown) is { } known)
        {
            return [known];
        }

        // The connection of the application may search other schemas for a name without one.
        return parts.Length > 1 ? []
            : [.. Tables.Select(static one => one.Layout.Name).Where(one => one.EndsWith($".{last}", StringComparison.OrdinalIgnoreCase))];

        bool IsKnown(string name) => Definitions.Contains(name) || Omitted.ContainsKey(name) || TablesOf(name).Any();
    }

    public IEnumerable<Table> TablesOf(string name) => Tables.Where(table => table.HasName(name));

    /// <summary>Says why a table must not be written, as a clause. The definition of a virtual table names those with its rows.</summary>
    public string? RefusalOf(string name)
    {
        string? cause = TablesOf(name).Select(static table => table.Refusal).FirstOrDefault(static one => one is not null)
            ?? (Definitions.Contains(name) ? null : Omitted.GetValueOrDefault(name));
        return cause is null ? null : RefusalText(name, cause);
    }

    private static string RefusalText(string table, string cause) => $"the table {table} could not be restored, because {cause}";
}
