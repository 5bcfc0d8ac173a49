using CsvHelper;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.Csv;

/// <summary>
/// Writes a table with a column for each property and kind of its values. A property that has values of several kinds has several columns,
/// and each element uses one of them.
/// </summary>
/// <param name="target">The file.</param>
/// <param name="separator">Between cells.</param>
/// <param name="fixedColumns">Header of the columns before the properties.</param>
internal sealed class CsvTable(Stream target, char separator, params string[] fixedColumns)
{
    // Without the byte order mark, spreadsheets read UTF-8 as the encoding of the system.
    private static readonly CsvWriterOptions Options = new() { WriteByteOrderMark = true };

    private readonly CsvWriter _writer = CsvWriter.Create(target, Options with { Separator = separator }, leaveOpen: true);
    private readonly Dictionary<(string Key, CellKind Kind), int> _numbers = [];
    private (string Key, CellKind Kind)[] _columns = [];
    private string?[] _cells = [];

    /// <summary>There will be an element with these properties.</summary>
    public void Survey(PropertyMap properties)
    {
        foreach (KeyValuePair<string, PropertyValue> property in properties)
        {
            _numbers.TryAdd((property.Key, CellValue.KindOf(property.Value)), 0);
        }
    }

    /// <summary>Writes the header.</summary>
    public void Begin()
    {
        _columns = [.. _numbers.Keys.OrderBy(static column => column.Key, StringComparer.Ordinal).ThenBy(static column => column.Kind)];
        _cells = new string?[_columns.Length];
        foreach (string column in fixedColumns)
        {
            _writer.WriteField(column);
        }

        for (int i = 0; i < _columns.Length; i++)
        {
            _numbers[_columns[i]] = i;
            _writer.WriteField(FormulaText.Write($"{_columns[i].Key}:{CellKinds.NameOf(_columns[i].Kind)}"));
        }

        _writer.EndRecord();
    }

    /// <summary>Writes a row.</summary>
    public void Write(PropertyMap properties, params ReadOnlySpan<string> fixedCells)
    {
        foreach (string cell in fixedCells)
        {
            _writer.WriteField(FormulaText.Write(cell));
        }

        Array.Clear(_cells);
        foreach (KeyValuePair<string, PropertyValue> property in properties)
        {
            CellKind kind = CellValue.KindOf(property.Value);
            string cell = CellValue.Write(kind, property.Value);
            _cells[_numbers[(property.Key, kind)]] = kind is CellKind.Integer or CellKind.Number ? cell : FormulaText.Write(cell);
        }

        foreach (string? cell in _cells)
        {
            // An empty text has quotes; nothing has none.
            _writer.WriteField(cell, cell is "" ? CsvQuoting.Always : CsvQuoting.WhenNeededOrWhitespace);
        }

        _writer.EndRecord();
    }

    /// <summary>Writes what is left.</summary>
    public void End() => _writer.Dispose();
}
