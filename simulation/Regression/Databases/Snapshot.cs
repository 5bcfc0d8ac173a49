using SimGraph.Hosting.Requests.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>All committed rows of a database at one moment.</summary>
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

    internal sealed record Difference(Table Table, List<object?[]> Surplus, List<object?[]> Missing, int WantedCount);
}
