using System.Globalization;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.EdgeLists;

/// <summary>Reads lines of whitespace-separated numbers. Skips empty lines and lines that start with #.</summary>
internal sealed class NumberRows(ImportFile file) : IDisposable
{
    private static readonly char[] Blanks = [' ', '\t'];
    private readonly StreamReader _reader = new(file.Open());
    private string[] _cells = [];
    private bool _hasRows;

    /// <summary>The current line number, one-based.</summary>
    public long Line { get; private set; }

    /// <summary>The number of comment lines read so far.</summary>
    public long Comments { get; private set; }

    /// <summary>Whether a comment above the first row calls the graph undirected.</summary>
    public bool IsUndirected { get; private set; }

    public int Count => _cells.Length;

    public static string Id(long number) => number.ToString(CultureInfo.InvariantCulture);

    public bool Read()
    {
        while (_reader.ReadLine() is { } line)
        {
            Line++;
            _cells = line.Split(Blanks, StringSplitOptions.RemoveEmptyEntries);
            if (_cells.Length > 0 && !_cells[0].StartsWith('#'))
            {
                _hasRows = true;
                return true;
            }

            IsUndirected |= !_hasRows && UndirectedEdges.AreDeclaredIn(line);
            Comments += _cells.Length > 0 ? 1 : 0;
        }

        return false;
    }

    /// <summary>Checks the count of numbers on the line.</summary>
    /// <exception cref="FormatException">The count is outside the range.</exception>
    public void Require(int least, int most)
    {
        if (Count < least || Count > most)
        {
            throw new FormatException($"the line has {Count} numbers, and not {(least == most ? least : $"{least} or {most}")}");
        }
    }

    public long Integer(int index) =>
        long.TryParse(_cells[index], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long value)
            ? value
            : throw new FormatException($"'{_cells[index]}' is not the number of a node");

    public PropertyValue Number(int index, string key) => CellValue.Read(key, CellKind.Number, _cells[index]);

    public void Dispose() => _reader.Dispose();
}
