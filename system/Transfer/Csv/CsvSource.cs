using System.Text.RegularExpressions;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>Reads a table of nodes or of edges, as its <see cref="CsvHeader"/> describes it.</summary>
internal sealed partial class CsvSource(ImportFile file, ColumnKinds kinds) : ImportSource(file)
{
    /// <summary>The columns that may hold directions, by position.</summary>
    private readonly Dictionary<int, DirectionColumn> _directions = [];
    private List<(string Key, PropertyValue Value)> _properties = [];

    /// <summary>For each column without a type, what its cells have shown.</summary>
    private PlainColumn?[] _plain = [];
    private bool _repeatsHeader;

    /// <inheritdoc cref="ImportPlan.DiffersFromVersion3"/>
    public bool DiffersFromVersion3 => _repeatsHeader || _plain.Any(static column => column?.HasNumbers != column?.ShowsNumbers);

    protected override IEnumerable<bool?> Survey()
    {
        using Utf8Stream text = new(File);
        using CsvRows rows = Checked(1, () => new CsvRows(File.Name, text));
        CsvHeader header = rows.ReadHeader(File.Memory);
        if (header.ExportVersion > 0)
        {
            // An export names every type, and lists each direction.
            yield break;
        }

        _plain = kinds.Add(File, header, rows.Separator);
        for (int i = 0; i < header.Columns.Length && header.HasEdges; i++)
        {
            if (DirectionColumn.Of(header.Columns[i].Name) is { } column)
            {
                _directions[i] = column;
            }
        }

        bool hasQuestions = _directions.Count > 0 || Array.Exists(_plain, static column => column is not null);
        (long Line, int Cells) words = default;
        for (bool isFirst = true; hasQuestions && rows.Read(); isFirst = false)
        {
            CheckWidth(header, rows, isFirst);
            if (isFirst && !Enumerable.Range(0, rows.Count).Any(i => CsvHeader.IsNumber(rows[i])))
            {
                words = (rows.Line, Enumerable.Range(0, rows.Count).Count(i => !rows.IsEmpty(i)));
            }

            for (int i = 0; i < rows.Count; i++)
            {
                _plain[i]?.Survey(rows[i], rows.Line);
                _directions.GetValueOrDefault(i)?.Survey(rows[i], rows.Line);
            }

            yield return null;
        }

        // One word above numbers may be a missing value, unless it is all that the row has.
        if (words.Cells > 0 && _plain.Count(column => column?.HasTextOnlyIn(words.Line) is true) >= Math.Min(words.Cells, 2))
        {
            throw new ImportException(
                File.Name, words.Line,
                "the row has words where all others have numbers, like a row of units or a second header: delete it, or move it down if it "
                    + "is data");
        }

        foreach (DirectionColumn column in _directions.Values)
        {
            column.Check(File.Name);
        }
    }

    protected override IEnumerable<SourceNode?> ReadNodes() => ReadRows(wantsEdges: false, ReadNode);

    protected override IEnumerable<SourceEdge?> ReadEdges() => ReadRows(wantsEdges: true, ReadEdge);

    private IEnumerable<T?> ReadRows<T>(bool wantsEdges, Func<CsvHeader, CsvRows, T> read)
        where T : struct
    {
        using Utf8Stream text = new(File);
        using CsvRows rows = Checked(1, () => new CsvRows(File.Name, text));
        CsvHeader header = rows.ReadHeader(File.Memory);
        ImpliesNodes = header.Dialect == CsvDialect.EdgeList;
        if (!(wantsEdges ? header.HasEdges : header.HasNodes))
        {
            yield break;
        }

        long? totalLine = null;
        for (bool isFirst = true; rows.Read(); isFirst = false)
        {
            CheckWidth(header, rows, isFirst);
            totalLine = !isFirst && TotalRow.Matches(rows) ? rows.Line : null;
            yield return IsEdge(header, rows) == wantsEdges ? Checked(rows.Line, () => read(header, rows)) : null;
        }

        if (totalLine is { } line)
        {
            throw new ImportException(File.Name, line, "the last row looks like a total: delete it, or move it up if it is data");
        }

        // A table with nodes and edges is read twice.
        if (wantsEdges == header.HasEdges)
        {
            Ignore("comment lines", rows.Comments);
            Ignore("rows that repeat the header", rows.Headers);
            if (rows.IsHeaderAssumed)
            {
                string names = string.Join(',', header.Columns.Select(static column => column.Name));
                Ignore($"first rows that look like the others, and were taken for the header: '{names}'");
            }

            _repeatsHeader = rows.Headers > 0;
            foreach (string options in header.Columns.Select(static column => column.IgnoredOptions).OfType<string>())
            {
                Ignore(options);
            }

            foreach (PlainColumn column in _plain.OfType<PlainColumn>())
            {
                column.Report(Ignore);
            }
        }
    }

    private void CheckWidth(CsvHeader header, CsvRows rows, bool isFirst)
    {
        if (rows.Count != header.Columns.Length)
        {
            string advice = isFirst ? ": remove titles above the header, or declare the separator in a first line such as sep=;" : "";
            throw new ImportException(
                File.Name, rows.Line, $"the row has {rows.Count} cells, and the header {header.Columns.Length}{advice}");
        }
    }

    private static bool IsEdge(CsvHeader header, CsvRows rows) => header.HasEdges
        && (!header.HasNodes || rows[Array.FindIndex(header.Columns, static column => column.Role == CsvRole.From)].Length > 0);

    private SourceNode ReadNode(CsvHeader header, CsvRows rows)
    {
        string? id = null;
        LabelSet labels = LabelSet.Of(File.Tag is { } tag ? [tag, .. header.Labels] : header.Labels);
        ReadCells(header, rows, (column, cell) =>
        {
            if (column.Role == CsvRole.Id)
            {
                id = SourceIds.In(column.Space, cell);
                if (column.Key.Length > 0)
                {
                    AddProperty(header, column, cell);
                }
            }
            else
            {
                labels = column.Role == CsvRole.Labels
                    ? LabelSet.Of([.. labels, .. LabelsOf(header, cell)])
                    : throw new FormatException("the row has a type or an end of an edge, but no start");
            }
        });
        return id is null && header.HasIds
            ? throw new FormatException("the node has no id")
            : new SourceNode(id, labels, TakeProperties(), rows.Line);
    }

    private static string[] LabelsOf(CsvHeader header, string cell) => header.ExportVersion > 0
        ? LabelCell.Read(cell)
        : CellValue.Split(cell, header.Dialect == CsvDialect.Apoc ? ':' : ';', StringSplitOptions.RemoveEmptyEntries);

    private SourceEdge ReadEdge(CsvHeader header, CsvRows rows)
    {
        string? from = null;
        string? to = null;
        string type = File.Tag ?? DefaultType;
        bool isUndirected = _directions.Max(column => column.Value.IsUndirected(rows[column.Key])) ?? rows.IsUndirected;
        ReadCells(header, rows, (column, cell) =>
        {
            switch (column.Role)
            {
                case CsvRole.From:
                    from = SourceIds.In(column.Space, cell);
                    break;
                case CsvRole.To:
                    to = SourceIds.In(column.Space, cell);
                    break;

                case CsvRole.Type when column.Key.Length > 0 && _directions[Array.IndexOf(header.Columns, column)].HasDirections:
                    AddProperty(header, column, cell);
                    break;
                case CsvRole.Type:
                    type = GraphLimits.CheckedName(cell, "type");
                    break;
                default:
                    throw new FormatException("the row has the start of an edge, and the id or labels of a node");
            }
        });
        return from is null || to is null
            ? throw new FormatException("the edge has no node at one of its ends")
            : new SourceEdge(from, to, type, TakeProperties(), rows.Line, isUndirected);
    }

    /// <summary>Collects the properties, and passes the other non-empty cells to <paramref name="take"/>.</summary>
    private void ReadCells(CsvHeader header, CsvRows rows, Action<CsvColumn, string> take)
    {
        _properties.Clear();
        for (int i = 0; i < rows.Count; i++)
        {
            if (rows.IsEmpty(i))
            {
                continue;
            }

            CsvColumn column = header.Columns[i];
            string cell = ExportedText.Read(rows[i], column.Kind, header.ExportVersion);
            bool hasEmptyText = header.Dialect != CsvDialect.Apoc && column.Role == CsvRole.Property && column.Kind == CellKind.Text;
            if (cell.Length == 0 && !hasEmptyText)
            {
                continue;
            }

            switch (column.Role)
            {
                case CsvRole.Ignored:
                    Ignore("cells of columns marked :IGNORE");
                    break;

                // pandas and R put row numbers in the first column. Row names, in contrast, are data.
                case CsvRole.Unnamed when i == 0 && rows.Count > 1 && cell.All(char.IsAsciiDigit):
                    Ignore("row numbers in the unnamed first column");
                    break;
                case CsvRole.Unnamed:
                    throw new FormatException($"column {i + 1} has a value but no name: name it, or remove titles above the header");
                case CsvRole.Property when _plain.ElementAtOrDefault(i) is { HasNumbers: true } numbers:
                    if (numbers.Read(cell) is { } number)
                    {
                        _properties.Add((column.Key, number));
                    }

                    break;
                case CsvRole.Property:
                    AddProperty(header, column, cell);
                    break;
                default:
                    take(column, cell);
                    break;
            }
        }
    }

    /// <summary>An import may have many files, so none keeps its last row.</summary>
    private PropertyMap TakeProperties()
    {
        PropertyMap properties = PropertyMap.Of([.. _properties]);
        _properties = [];
        return properties;
    }

    private void AddProperty(CsvHeader header, CsvColumn column, string cell) => _properties.Add((column.Key, column.Kind switch
    {
        CellKind.Texts when header.Dialect == CsvDialect.Gremlin && cell.Length <= GraphLimits.ValueBytesMax => PropertyValue.FromArray(
            [.. UnescapedSemicolon().Split(cell).Select(static text => text.Replace("\\;", ";", StringComparison.Ordinal))]),
        _ => CellValue.Read(column.Key, column.Kind, cell, column.Zone),
    }));

    [GeneratedRegex(@"(?<!\\);")]
    private static partial Regex UnescapedSemicolon();
}
