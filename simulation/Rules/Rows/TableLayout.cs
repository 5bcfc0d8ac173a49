using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Rows;

/// <summary>A table, with the columns that can be written.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="Sql">Its name in statements.</param>
/// <param name="IsReferenced">Whether a foreign key refers to it.</param>
internal sealed record TableLayout(string Name, string Sql, bool IsReferenced)
{
    // Longer than the keys and tokens by which rows are looked up.
    private const int UnchangedLengthMax = 1024;

    public List<TableColumn> Columns { get; } = [];

    public string ColumnList => string.Join(',', Columns.Select(static column => Quote(column.Name)));

    public bool HasKey => Columns.Exists(static column => column.IsKey);

    public static string Quote(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    public static string Literal(string? value) => value is null ? "NULL" : $"'{value.Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>Pairs rows by their primary key, or else by all values. Rows that are in both lists are no change.</summary>
    /// <param name="before">The rows that may have changed.</param>
    /// <param name="after">Those that have taken their place.</param>
    /// <param name="hadOneRow">Whether the whole table had a single row, which can then be matched without a key.</param>
    public List<RowChange> Compare(IReadOnlyList<string?[]> before, IReadOnlyList<string?[]> after, bool hadOneRow = false)
    {
        bool keepsOnlyRow = hadOneRow && !HasKey && (before, after) is ([_], [_]);
        Func<string?[], string> identityOf = keepsOnlyRow ? static _ => string.Empty : IdentityOf;
        ILookup<string, string?[]> oldRows = before.ToLookup(identityOf), newRows = after.ToLookup(identityOf);
        List<RowChange> changes = [];
        foreach (string identity in oldRows.Concat(newRows).Select(static rows => rows.Key).Distinct().Order(StringComparer.Ordinal))
        {
            string?[][] olds = [.. oldRows[identity]], news = [.. newRows[identity]];
            changes.AddRange(olds.Skip(news.Length).Select(row => Create(RowChangeKind.Deleted, row, null)));
            changes.AddRange(news.Skip(olds.Length).Select(row => Create(RowChangeKind.Inserted, null, row)));
            if (olds is [var old] && news is [var now] && !Enumerable.SequenceEqual(old, now))
            {
                changes.Add(Create(RowChangeKind.Updated, old, now));
            }
        }

        return changes;
    }

    private IEnumerable<string?> KeyOf(string?[] row) => row.Where((_, i) => Columns[i].IsKey);

    // SQLite allows NULL in a primary key, and in any number of rows.
    private string IdentityOf(string?[] row) => string.Join(',', (HasKey && !KeyOf(row).Contains(null) ? KeyOf(row) : row).Select(Literal));

    private RowChange Create(RowChangeKind kind, string?[]? old, string?[]? now)
    {
        IEnumerable<ColumnChange> columns = Columns.Select((column, i) =>
            new ColumnChange(column.Name, old?[i], now?[i]) { IsSerial = column.IsSerial, References = column.References });
        ILookup<bool, ColumnChange> byChange = columns.ToLookup(column => kind != RowChangeKind.Updated || column.Old != column.New);
        return new RowChange(Name, string.Join('/', KeyOf(now ?? old!)))
        {
            Kind = kind,
            KeyName = string.Join('/', Columns.Where(static column => column.IsKey).Select(static column => column.Name)),
            IsReferenced = IsReferenced,
            Secrecy = SecretColumns.ScopeOf(columns.Select(static column => (column.Name, column.New ?? column.Old))),
            Columns = [.. byChange[true]],
            Unchanged = [.. byChange[false].Where(static column => column.Old?.Length <= UnchangedLengthMax)],
        };
    }
}
