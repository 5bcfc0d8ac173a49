using CsvHelper;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>Reads a table of nodes or of edges; the header tells which, see <see cref="CsvHeader"/>.</summary>
internal sealed class CsvSource(ImportFile file) : ImportSource(file)
{
    private const char Between = ';';
    private static readonly CsvReaderOptions Options = new() { DetectSeparatorHint = true };

    private readonly List<(string Key, PropertyValue Value)> _properties = [];

    /// <inheritdoc/>
    protected override IEnumerable<SourceNode?> ReadNodes() => ReadRows(hasEdges: false, ReadNode);

    /// <inheritdoc/>
    protected override IEnumerable<SourceEdge?> ReadEdges() => ReadRows(hasEdges: true, ReadEdge);

    private IEnumerable<T?> ReadRows<T>(bool hasEdges, Func<CsvHeader, CsvRows, T> read)
        where T : struct
    {
        using CsvRows rows = new(File, Options);
        if (!rows.Read())
        {
            throw new ImportException(File.Name, 1, "the file is empty: it needs a header");
        }

        CsvHeader header = Checked(rows.Line, () => CsvHeader.Of([.. Enumerable.Range(0, rows.Count).Select(i => rows[i])]));
        if (header.HasEdges != hasEdges)
        {
            yield break;
        }

        long? totalLine = null;
        for (bool isFirst = true; rows.Read(); isFirst = false)
        {
            totalLine = !isFirst && TotalRow.Matches(rows) ? rows.Line : null;
            yield return Checked(rows.Line, () => read(header, rows));
        }

        if (totalLine is { } line)
        {
            throw new ImportException(File.Name, line, "the last row looks like a total: delete it, or move it up if it is data");
        }
    }

    private SourceNode ReadNode(CsvHeader header, CsvRows rows)
    {
        string? id = null;
        LabelSet labels = File.Tag is { } tag ? LabelSet.Of(tag) : LabelSet.Empty;
        ReadCells(header, rows, (column, cell) =>
        {
            if (column.Role == CsvRole.Id)
            {
                id = SourceIds.In(column.Space, cell);
                if (column.Key.Length > 0)
                {
                    _properties.Add((column.Key, CellValue.Read(column.Key, column.Kind, cell)));
                }
            }
            else
            {
                string[] own = header.IsExported ? LabelCell.Read(cell) : cell.Split(Between, StringSplitOptions.RemoveEmptyEntries);
                labels = LabelSet.Of([.. labels, .. own]);
            }
        });
        return id is null && Array.Exists(header.Columns, static column => column.Role == CsvRole.Id)
            ? throw new FormatException("the node has no id")
            : new SourceNode(id, labels, PropertyMap.Of([.. _properties]), rows.Line);
    }

    private SourceEdge ReadEdge(CsvHeader header, CsvRows rows)
    {
        string? from = null;
        string? to = null;
        string type = File.Tag ?? DefaultType;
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
                default:
                    type = GraphLimits.CheckedName(cell, "type");
                    break;
            }
        });
        return from is null || to is null
            ? throw new FormatException("the edge has no node at one of its ends")
            : new SourceEdge(from, to, type, PropertyMap.Of([.. _properties]), rows.Line);
    }

    /// <summary>Collects the properties, and hands over the other cells that are not empty.</summary>
    private void ReadCells(CsvHeader header, CsvRows rows, Action<CsvColumn, string> take)
    {
        if (rows.Count != header.Columns.Length)
        {
            throw new FormatException($"the row has {rows.Count} cells, and the header {header.Columns.Length}");
        }

        _properties.Clear();
        for (int i = 0; i < rows.Count; i++)
        {
            CsvColumn column = header.Columns[i];
            if (rows.IsEmpty(i) || column.Role == CsvRole.Ignored)
            {
                continue;
            }

            bool isText = header.IsExported && column.Kind is not (CellKind.Integer or CellKind.Number);
            string cell = isText ? FormulaText.Read(rows[i]) : rows[i];
            if (column.Role == CsvRole.Unnamed)
            {
                // pandas and R number the rows in the first column. Names of rows are data.
                bool isRowNumber = i == 0 && rows.Count > 1 && cell.All(char.IsAsciiDigit);
                if (cell.Length > 0 && !isRowNumber)
                {
                    throw new FormatException($"column {i + 1} has a value but no name: name it, or remove titles above the header");
                }
            }
            else if (column.Role != CsvRole.Property)
            {
                take(column, cell);
            }
            else if (cell.Length > 0 || column.Kind == CellKind.Text)
            {
                _properties.Add((column.Key, CellValue.Read(column.Key, column.Kind, cell)));
            }
        }
    }
}
