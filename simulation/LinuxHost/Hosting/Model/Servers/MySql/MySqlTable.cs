using System.Globalization;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>A copy of a table at its mark and at present. The hash of a row selects its block.</summary>
internal sealed class MySqlTable(TableLayout layout) : IMarkedTable<MySqlTable>
{
    private const int BlockCount = 64;

    private readonly List<(string Name, string Read, bool IsBinary)> _columns = [];
    private readonly Block[] _present = [.. Enumerable.Repeat(new Block(null, []), BlockCount)];
    private Block[] _marked = [.. Enumerable.Repeat(new Block(null, []), BlockCount)];

    public TableLayout Layout => layout;

    /// <summary>The expressions that read its columns as text.</summary>
    public IEnumerable<string> ColumnTexts => _columns.Select(static column => column.Read);

    // The text of a whole row could exceed the longest string of the server.
    private string RowText => $"concat_ws(',',{string.Join(',', _columns.Select(static one => $"ifnull(crc32({one.Read}),'-')"))})";

    private string BlockOfRow => $"crc32({RowText}) % {BlockCount}";

    public void AddColumn(TableColumn column, string type)
    {
        layout.Columns.Add(column);
        string sql = TableLayout.Quote(column.Name);
        bool isBinary = Array.Exists(
            ["binary", "blob", "bit", "geom", "point", "linestring", "polygon", "vector"],
            part => type.Contains(part, StringComparison.Ordinal));

        // The text of a float has too few digits to restore it.
        _columns.Add((sql, isBinary ? $"hex({sql})" : type == "float" ? $"({sql} + 0e0)" : sql, isBinary));
    }

    /// <summary>Its rows have the label, the number of a block, and its digest.</summary>
    public string SelectDigests(int label) =>
        $"select {label}, {BlockOfRow}, sum(cast(conv(left(sha2({RowText}, 256), 15), 16, 10) as unsigned)) from {layout.Sql} group by 2";

    /// <summary>Reads the blocks whose digests have changed.</summary>
    public void Refresh(List<string?[]> digests, Func<string, List<string?[]>> query)
    {
        string?[] current = new string?[BlockCount];
        digests.ForEach(row => current[Number(row[1])] = row[2]);
        int[] changed = [.. Enumerable.Range(0, BlockCount).Where(block => current[block] != _present[block].Digest)];
        string columns = string.Join(',', ColumnTexts);
        List<string?[]> rows = changed is [] ? []
            : query($"select {BlockOfRow}, {columns} from {layout.Sql} where {BlockOfRow} in ({string.Join(',', changed)})");
        Array.ForEach(changed, block => _present[block] = new Block(current[block], []));
        rows.ForEach(row => _present[Number(row[0])].Rows.Add(row[1..]));
    }

    public void Mark() => _marked = [.. _present];

    public bool TryContinue(MySqlTable earlier)
    {
        _marked = earlier._marked;
        if (!_columns.SequenceEqual(earlier._columns))
        {
            return Array.TrueForAll(_marked, static block => block.Rows is []);
        }

        earlier._present.CopyTo(_present, 0);
        return true;
    }

    public List<RowChange> Changes() => layout.Compare(
        [.. Surplus(_marked, _present)], [.. Surplus(_present, _marked)], hadOneRow: _marked.Sum(static block => block.Rows.Count) == 1);

    public string Undo() => string.Concat([
        .. Surplus(_present, _marked).Select(row => $"delete from {layout.Sql} where {ConditionOf(row)} limit 1;"),
        .. Surplus(_marked, _present).Select(row => $"insert into {layout.Sql} ({layout.ColumnList}) values ({ValuesOf(row)});"),
    ]);

    private static int Number(string? text) => int.Parse(text!, CultureInfo.InvariantCulture);

    private IEnumerable<string?[]> Surplus(Block[] own, Block[] other) =>
        from pair in own.Zip(other)
        where pair.First.Digest != pair.Second.Digest
        let others = pair.Second.Rows.ToLookup(ValuesOf)
        from equal in pair.First.Rows.GroupBy(ValuesOf)
        from row in equal.Skip(others[equal.Key].Count())
        select row;

    private string ValuesOf(string?[] row) => string.Join(',', row.Select(Literal));

    public string Literal(string? value, int column) =>
        _columns[column].IsBinary ? $"unhex({TableLayout.Literal(value)})" : TableLayout.Literal(value);

    // Without a key, the collation must not select another row.
    private string ConditionOf(string?[] row) => string.Join(" and ", layout.HasKey
        ? row.Select((value, i) => $"{_columns[i].Name} = {Literal(value, i)}").Where((_, i) => layout.Columns[i].IsKey)
        : row.Select((value, i) => $"hex(convert({_columns[i].Read} using utf8mb4)) <=> hex({TableLayout.Literal(value)})"));

    private sealed record Block(string? Digest, List<string?[]> Rows);
}
