// Files with the same label are parts of one table, such as the months of a year. A column without a type therefore has one kind in all of
// them. Under another label, the same name may mean something else, so a difference there is only reported. So is one from the nodes of
// the graph: the reading of a file must depend only on the files, or an interrupted import could not continue.

using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>Decides which columns hold numbers, for all CSV files of an import together.</summary>
internal sealed class ColumnKinds
{
    /// <summary>Bounds the memory. Beyond this many numbers, <see cref="PlainColumn.Report"/> still names uneven trailing zeros.</summary>
    private const int SpellingsMax = 16_384;
    private const int SpellingBytes = 192;
    private const int ComparedNodes = 4;

    private readonly List<(ImportFile File, bool HasEdges, PlainColumn[] Columns)> _tables = [];
    private readonly Dictionary<(string? Tag, string Key, double Value), string> _spellings = [];

    /// <summary>The first file in which a column holds texts, under each label and, with an empty one, under any.</summary>
    private readonly Dictionary<(bool HasEdges, string? Tag, string Key), string> _texts = [];

    /// <summary>Returns, for each column without a type, the object that surveys its cells.</summary>
    public PlainColumn?[] Add(ImportFile file, CsvHeader header, char separator)
    {
        PlainColumn?[] plain =
            [.. header.Columns.Select(column => PlainColumn.Of(column, separator, (value, cell) => Spell(file, column.Key, value, cell)))];
        CsvColumn[] texts =
            Array.FindAll(header.Columns, static one => one is { Role: CsvRole.Property, IsTyped: true, Kind: CellKind.Text });
        _tables.Add((file, header.HasEdges, [.. plain.OfType<PlainColumn>()]));
        file.Memory?.Lease.Reserve((long)PlainColumn.Bytes * (_tables[^1].Columns.Length + texts.Length));
        Array.ForEach(texts, column => NoteTexts(file, header.HasEdges, column.Key));
        return plain;
    }

    /// <summary>Must be called after all cells are surveyed.</summary>
    /// <exception cref="ImportException">A number has two readings.</exception>
    public void Decide()
    {
        var all = _tables.SelectMany(static table => table.Columns, static (table, column) => (table.File, table.HasEdges, Column: column));
        foreach ((ImportFile file, bool hasEdges, PlainColumn column) in all.Where(static one => one.Column.ShowsTexts))
        {
            NoteTexts(file, hasEdges, column.Key);
        }

        var numbers = all.Where(static one => one.Column.ShowsNumbers).Select(static one => (one.HasEdges, one.File.Tag, one.Column.Key))
            .ToHashSet();
        foreach ((ImportFile file, bool hasEdges, PlainColumn column) in all)
        {
            column.Decide(
                numbers.Contains((hasEdges, file.Tag, column.Key)), _texts.GetValueOrDefault((hasEdges, file.Tag, column.Key)),
                _texts.GetValueOrDefault((hasEdges, string.Empty, column.Key)));
        }

        _tables.ForEach(static table => PlainColumn.Check(table.File.Name, table.Columns));
    }

    /// <summary>Reports the columns of nodes that have another kind in the first nodes of the graph with their label.</summary>
    public async Task<List<IgnoredCount>> CompareAsync(IGraphConnection connection, CancellationToken cancellation)
    {
        List<IgnoredCount> differences = [];
        foreach ((ImportFile file, _, PlainColumn[] columns) in _tables.Where(static one => one is { HasEdges: false, Columns: [_, ..] }))
        {
            GraphQuery first = file.Tag is null ? new ListElements(ElementKind.Node, Limit: ComparedNodes)
                : new FindByLabel(file.Tag, Limit: ComparedNodes);
            foreach (ElementId id in ((ElementsAnswer)await connection.ReadAsync(first, cancellation)).Elements)
            {
                GraphNode? node = ((NodeAnswer)await connection.ReadAsync(new GetNode(id), cancellation)).Node;
                differences.AddRange(
                    from column in columns
                    where node is not null && !RecordFormat.IsRecord(node) && node.Properties.TryGet(column.Key, out PropertyValue stored)
                        && (column.HasNumbers ? stored.Kind == PropertyKind.Text : column.ShowsTexts && NumberOrder.IsNumber(stored.Kind))
                    select new IgnoredCount(
                        file.Name,
                        $"differences between the {(column.HasNumbers ? "numbers" : "texts")} of column '{column.Key}' and its "
                            + $"{(column.HasNumbers ? "texts" : "numbers")} in the graph",
                        1));
            }
        }

        return [.. differences.Distinct()];
    }

    private void NoteTexts(ImportFile file, bool hasEdges, string key)
    {
        _texts.TryAdd((hasEdges, file.Tag, key), file.Name);
        _texts.TryAdd((hasEdges, string.Empty, key), file.Name);
    }

    /// <summary>Returns the first cell of the column that had this value.</summary>
    private string Spell(ImportFile file, string key, double value, string cell)
    {
        if (_spellings.Count < SpellingsMax && _spellings.TryAdd((file.Tag, key, value), cell))
        {
            file.Memory?.Lease.Reserve(SpellingBytes);
        }

        return _spellings.GetValueOrDefault((file.Tag, key, value), cell);
    }
}
