using SimGraph.Hosting.Requests.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>The tables of a database, and the statements that suspend their triggers and foreign keys within a transaction.</summary>
internal sealed record Catalog(List<Table> Tables, List<(string Table, string? Suspend, string? Resume)> Suspensions)
{
    public static DatabaseException Refusal(string table, string cause) =>
        new($"the table {table} could not be restored, because {cause}");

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
                gaps.AddTable(name, omission ?? "it has no column that can be written");
                continue;
            }

            TableLayout layout = refusal is null ? new(name, root, IsReferenced: row[3] == "1") : throw Refusal(name, refusal);
            layout.Columns.AddRange(byTable[root].Where(static one => one[1] is not null)
                .Select(static one => new TableColumn(one[1]!, IsKey: one[2] == "1", IsSerial: one[3] == "1", References: one[4])));
            catalog.Tables.Add(new Table(sql, layout, [.. byTable[root].Select(one => columnOf(one[1]!, one[5]!))]));
        }

        return catalog;
    }
}
