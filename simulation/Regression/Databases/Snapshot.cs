using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>The committed rows of all copied tables of a database at one moment.</summary>
internal sealed class Snapshot(List<(Table Table, List<object?[]> Rows)> tables)
{
    public List<(Table Table, List<object?[]> Rows)> Tables => tables;

    /// <summary>Lists the tables whose rows differ. A table that the target does not know counts as empty there.</summary>
    public List<Difference> DifferencesFrom(Snapshot target)
    {
        var filled = target.Tables.Where(static one => one.Rows is not [])
            .ToDictionary(static one => (one.Table.Sql, one.Table.SelectList));
        List<Difference> differences = [];
        foreach ((Table table, List<object?[]> rows) in tables)
        {
            List<object?[]> wanted = filled.Remove((table.Sql, table.SelectList), out var found) ? found.Rows : [];
            if (!rows.SequenceEqual(wanted, table))
            {
                differences.Add(new Difference(table, table.Subtract(rows, wanted), table.Subtract(wanted, rows), wanted.Count));
            }
        }

        return filled.Count == 0 ? differences.FindAll(static one => one.Surplus.Count + one.Missing.Count > 0)
            : throw new DatabaseException($"the table {filled.Keys.Min().Sql} has been altered or dropped since its rows were copied");
    }

    public List<RowChange> ChangesSince(Snapshot earlier) =>
    [
        .. from difference in DifferencesFrom(earlier)
           where difference.Table.Layout.Name is not ""
           group difference by difference.Table.Layout.Sql into partitions
           let table = partitions.First().Table
           from change in table.Layout.Compare(
               [.. partitions.SelectMany(static one => one.Missing).Select(table.TextsOf)],
               [.. partitions.SelectMany(static one => one.Surplus).Select(table.TextsOf)],
               hadOneRow: table.Sql == table.Layout.Sql && partitions.First().WantedCount == 1)
           select change,
    ];

    /// <summary>Takes an earlier change back, and keeps all other rows.</summary>
    public Snapshot Without(Difference change)
    {
        int index = tables.FindIndex(one => (one.Table.Sql, one.Table.SelectList) == (change.Table.Sql, change.Table.SelectList));
        if (index < 0 || change.Table.Subtract(change.Surplus, tables[index].Rows) is not [])
        {
            throw Catalog.Refusal(change.Table.Sql, "something other than the test's requests has since changed a row that they wrote");
        }

        List<(Table Table, List<object?[]> Rows)> result = [.. tables];
        result[index] = (tables[index].Table, [.. change.Table.Subtract(tables[index].Rows, change.Surplus), .. change.Missing]);
        return new Snapshot(result);
    }

    internal sealed record Difference(Table Table, List<object?[]> Surplus, List<object?[]> Missing, int WantedCount);
}
