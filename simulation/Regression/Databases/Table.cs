using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;
using static System.Collections.StructuralComparisons;

namespace SimGraph.Regression.Databases;

/// <summary>A table or a partition. It compares rows by their columns, and ignores a position that follows those.</summary>
/// <param name="sql">Its name in statements.</param>
/// <param name="layout">What reports show. A partition has that of its table. Without a name, the table is only restored.</param>
/// <param name="columns">Those of the layout, and then any that are only restored.</param>
internal sealed class Table(string sql, TableLayout layout, List<Column> columns) : IEqualityComparer<object?[]>
{
    private readonly string _name = layout.Name is "" ? new SqlToken(0, sql).Parts()[^1] : layout.Name;

    public string Sql => sql;

    /// <summary>Why its rows are not copied, so that no trial may write it; null if they are.</summary>
    public string? Refusal { get; set; }

    public TableLayout Layout => layout;

    public List<Column> Columns => columns;

    public string ColumnList { get; } = string.Join(',', columns.Select(static column => column.Sql));

    public string SelectList { get; } = string.Join(',', columns.Select(static column => column.Read));

    public bool HasName(string name) => _name.Equals(name, StringComparison.OrdinalIgnoreCase);

    public string ValuesOf(object?[] row) => string.Join(',', columns.Select((column, i) => column.LiteralOf(row[i])));

    public string ConditionOnKey(object?[] row) => string.Join(
        " and ", layout.Columns.Select((column, i) => column.IsKey ? columns[i].EqualTo(row[i]) : null).OfType<string>());

    public string?[] TextsOf(object?[] row) => [.. layout.Columns.Select((_, i) => row[i] is { } value ? columns[i].Text(value) : null)];

    /// <summary>Respects how often a row occurs, because a table without a key may have equal ones.</summary>
    public List<object?[]> Subtract(List<object?[]> rows, List<object?[]> others)
    {
        ILookup<object?[], object?[]> known = others.ToLookup(static row => row, this);
        return [.. rows.GroupBy(static row => row, this).SelectMany(equal => equal.Skip(known[equal.Key].Count()))];
    }

    public bool Equals(object?[]? x, object?[]? y) => StructuralEqualityComparer.Equals(x![..columns.Count], y![..columns.Count]);

    public int GetHashCode(object?[] obj) => obj.Take(columns.Count)
        .Aggregate(0, static (hash, value) => HashCode.Combine(hash, StructuralEqualityComparer.GetHashCode(value!)));
}
