using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>A table or a partition. Each of its rows begins with its identifier and the position of the row's version.</summary>
internal sealed class PostgresTable(string id, string file, TableLayout layout) : IMarkedTable<PostgresTable>
{
    public string Id => id;

    public TableLayout Layout => layout;

    /// <summary>The name in statements of the partitioned table that it belongs to, or else its own.</summary>
    public required string RootSql { get; init; }

    public long Bytes { get; init; }

    /// <summary>The size of the long values, which are stored apart.</summary>
    public long ToastBytes { get; init; }

    /// <summary>All rows at the mark; null if they are too many.</summary>
    public List<string?[]>? Copy { get; set; } = [];

    /// <summary>Whether it is compared with the snapshot of the mark, and not with <see cref="Copy"/>.</summary>
    public bool IsInSnapshot { get; set; }

    /// <summary>The condition of <see cref="PostgresPages"/>; null if the whole table is scanned.</summary>
    public string? Pages { get; set; }

    /// <summary>The rows of the mark that may have changed.</summary>
    public List<string?[]> Before { get; set; } = [];

    /// <summary>The rows that have taken their place.</summary>
    public List<string?[]> After { get; set; } = [];

    private string File => file;

    /// <summary>Compares the partitions of one table together, because an update can move a row between them.</summary>
    public static List<RowChange> Compare(IEnumerable<PostgresTable> partitions) => partitions.First().Layout.Compare(
        [.. partitions.SelectMany(static one => one.Before).Select(ValuesOf)],
        [.. partitions.SelectMany(static one => one.After).Select(ValuesOf)],
        hadOneRow: partitions.ToArray() is [{ Copy: [_] }]);

    public bool TryContinue(PostgresTable earlier)
    {
        // TRUNCATE gives a table a new file, and hides its rows from older snapshots. Those do see an added column.
        bool keepsColumns = layout.ColumnList.StartsWith(earlier.Layout.ColumnList, StringComparison.Ordinal);
        IsInSnapshot = earlier.IsInSnapshot && earlier.File == file && keepsColumns;
        Pages = IsInSnapshot ? earlier.Pages : null;
        Copy = earlier.Copy is [] || earlier.Layout.ColumnList == layout.ColumnList ? earlier.Copy : null;
        return IsInSnapshot || Copy is not null;
    }

    public List<string?[]> OwnRows(List<string?[]> rows) => rows.FindAll(row => row[0] == id);

    public string Select(string condition = "true") =>
        $"select {id},ctid,{layout.ColumnList} from only {layout.Sql} where {Pages ?? "true"} and ({condition});";

    /// <summary>Selects <see cref="After"/>, once <see cref="Before"/> is known.</summary>
    public string SelectPresent(string isRecent)
    {
        if (!IsInSnapshot)
        {
            return Select();
        }

        return Select(isRecent) + (Before is [] ? null : Select($"{IsAmong(Before)} and not {isRecent}"));
    }

    public string Undo()
    {
        if (Compare([this]) is [])
        {
            return string.Empty;
        }

        string rows = string.Join(',', Before.Select(static row => $"({string.Join(',', ValuesOf(row).Select(TableLayout.Literal))})"));
        return $"delete from only {layout.Sql} where {IsAmong(After)};"
            + (Before is [] ? null : $"insert into {layout.Sql} ({layout.ColumnList}) overriding system value values {rows};");
    }

    private static string?[] ValuesOf(string?[] row) => row[2..];

    private static string IsAmong(List<string?[]> rows) =>
        $"ctid = any('{{{string.Join(',', rows.Select(static row => $"\"{row[1]}\""))}}}')";
}
