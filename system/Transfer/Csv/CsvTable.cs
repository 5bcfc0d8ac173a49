using CsvHelper;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.Csv;

/// <summary>
/// Writes a table with a column for each property and kind of its values. A property that has values of several kinds has several columns,
/// and each element uses one of them.
/// </summary>
/// <param name="target">The output stream.</param>
/// <param name="separator">The cell separator.</param>
/// <param name="idColumns">The names of the leading columns, which hold node ids.</param>
/// <param name="tagColumn">The name of the next column, which holds the labels or the type.</param>
internal sealed class CsvTable(Stream target, char separator, string[] idColumns, string tagColumn)
{
    // Without the byte order mark, spreadsheets assume the system encoding instead of UTF-8.
    private static readonly CsvWriterOptions Options = new() { WriteByteOrderMark = true };

    private readonly CsvWriter _writer = CsvWriter.Create(target, Options with { Separator = separator }, leaveOpen: true);
    private readonly Dictionary<(string Key, CellKind Kind), int> _numbers = [];
    private (string Key, CellKind Kind)[] _columns = [];
    private string?[] _cells = [];

    /// <summary>The lowest version that protects all texts, so that scripts and older releases read the file wherever possible.</summary>
    private int _version = 1;

    /// <summary>Records the columns that an element needs, before anything is written.</summary>
    public void Survey(string tag, PropertyMap properties, Action<string> onNewColumn)
    {
        Survey(tag, CellKind.Text);
        foreach (KeyValuePair<string, PropertyValue> property in properties)
        {
            CellKind kind = CellValue.KindOf(property.Value);
            if (_numbers.TryAdd((property.Key, kind), 0))
            {
                onNewColumn(property.Key);
                Survey(NameOf((property.Key, kind)), CellKind.Text);
            }

            if (_version == 1 && kind is CellKind.Text or CellKind.Texts or CellKind.Json)
            {
                Survey(CellValue.Write(kind, property.Value), kind);
            }
        }
    }

    public void Begin()
    {
        _columns = [.. _numbers.Keys.OrderBy(static column => column.Key, StringComparer.Ordinal).ThenBy(static column => column.Kind)];
        _cells = new string?[_columns.Length];
        foreach (string column in idColumns)
        {
            _writer.WriteField($"{column}({ExportedText.SpaceOf(_version)})");
        }

        _writer.WriteField(tagColumn);
        for (int i = 0; i < _columns.Length; i++)
        {
            _numbers[_columns[i]] = i;
            WriteCell(ExportedText.Write(NameOf(_columns[i]), CellKind.Text, _version));
        }

        _writer.EndRecord();
    }

    public void Write(ReadOnlySpan<ElementId> ids, string tag, PropertyMap properties)
    {
        foreach (ElementId id in ids)
        {
            _writer.WriteField(id.ToString());
        }

        WriteCell(tag.Length == 0 ? null : ExportedText.Write(tag, CellKind.Text, _version));
        Array.Clear(_cells);
        foreach (KeyValuePair<string, PropertyValue> property in properties)
        {
            CellKind kind = CellValue.KindOf(property.Value);
            _cells[_numbers[(property.Key, kind)]] = ExportedText.Write(CellValue.Write(kind, property.Value), kind, _version);
        }

        foreach (string? cell in _cells)
        {
            WriteCell(cell);
        }

        _writer.EndRecord();
    }

    public void End() => _writer.Dispose();

    private static string NameOf((string Key, CellKind Kind) column) => $"{column.Key}:{CellKinds.NameOf(column.Kind)}";

    private void Survey(string text, CellKind kind) => _version = _version == 1 && ExportedText.FitsFirstVersion(text, kind) ? 1 : 2;

    /// <summary>Quotes mark an empty string, and keep a cell intact in a spreadsheet that accepts any separator.</summary>
    private void WriteCell(string? cell) =>
        _writer.WriteField(cell, cell is "" || cell.AsSpan().ContainsAny(",;\t") ? CsvQuoting.Always : CsvQuoting.WhenNeededOrWhitespace);
}
