namespace SimGraph.Hosting.Model.Rows;

/// <summary>A table, with the columns that can be written.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="Sql">Its name in statements.</param>
/// <param name="IsReferenced">Whether a foreign key refers to it.</param>
internal sealed record TableLayout(string Name, string Sql, bool IsReferenced)
{
    public List<(string Name, bool IsKey, bool IsSerial)> Columns { get; } = [];

    public string ColumnList => string.Join(',', Columns.Select(static column => Quote(column.Name)));

    public static string Quote(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    public static string Literal(string? value) => value is null ? "NULL" : $"'{value.Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>Pairs rows by their primary key, or else by all values. Rows that are in both lists are no change.</summary>
    public List<RowChange> Compare(IEnumerable<string?[]> before, IEnumerable<string?[]> after)
    {
        int[] all = [.. Enumerable.Range(0, Columns.Count)];
        int[] key = Array.FindAll(all, i => Columns[i].IsKey);
        ILookup<string, string?[]> oldRows = before.ToLookup(IdentityOf), newRows = after.ToLookup(IdentityOf);
        List<RowChange> changes = [];
        foreach (string identity in oldRows.Concat(newRows).Select(static rows => rows.Key).Distinct().Order(StringComparer.Ordinal))
        {
            (string?[][] olds, string?[][] news) = ([.. oldRows[identity]], [.. newRows[identity]]);
            changes.AddRange(olds.Skip(news.Length).Select(row => Create(RowChangeKind.Deleted, row, null, all)));
            changes.AddRange(news.Skip(olds.Length).Select(row => Create(RowChangeKind.Inserted, null, row, all)));
            if ((olds, news) is ([var old], [var now]) && Array.FindAll(all, i => old[i] != now[i]) is [_, ..] changed)
            {
                changes.Add(Create(RowChangeKind.Updated, old, now, changed));
            }
        }

        return changes;

        string IdentityOf(string?[] row) => string.Join(',', (key is [] ? all : key).Select(i => Literal(row[i])));

        RowChange Create(RowChangeKind kind, string?[]? old, string?[]? now, int[] columns) =>
            new(Name, string.Join('/', key.Select(i => (now ?? old)![i])))
            {
                Kind = kind,
                IsReferenced = IsReferenced,
                Columns = Array.ConvertAll(
                    columns, i => new ColumnChange(Columns[i].Name, old?[i], now?[i]) { IsSerial = Columns[i].IsSerial }),
            };
    }
}
