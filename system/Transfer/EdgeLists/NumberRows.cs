using System.Globalization;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.EdgeLists;

/// <summary>Reads lines of numbers with blanks between them. Empty lines, and those that begin with #, are skipped.</summary>
internal sealed class NumberRows(ImportFile file) : IDisposable
{
    private static readonly char[] Blanks = [' ', '\t'];
    private readonly StreamReader _reader = new(file.Open());
    private string[] _cells = [];

    /// <summary>The line, from 1.</summary>
    public long Line { get; private set; }

    /// <summary>Comment lines so far.</summary>
    public long Comments { get; private set; }

    /// <summary>How many numbers it has.</summary>
    public int Count => _cells.Length;

    /// <summary>The id of the node with a number.</summary>
    public static string Id(long number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Goes to the next line.</summary>
    public bool Read()
    {
        while (_reader.ReadLine() is { } line)
        {
            Line++;
            _cells = line.Split(Blanks, StringSplitOptions.RemoveEmptyEntries);
            if (_cells.Length > 0 && !_cells[0].StartsWith('#'))
            {
                return true;
            }

            Comments += _cells.Length > 0 ? 1 : 0;
        }

        return false;
    }

    /// <summary>Checks how many numbers the line has.</summary>
    /// <exception cref="FormatException">Other than that.</exception>
    public void Require(int least, int most)
    {
        if (Count < least || Count > most)
        {
            throw new FormatException($"the line has {Count} numbers, and not {(least == most ? least : $"{least} or {most}")}");
        }
    }

    /// <summary>An integer of the line.</summary>
    public long Integer(int index) =>
        long.TryParse(_cells[index], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long value)
            ? value
            : throw new FormatException($"'{_cells[index]}' is not the number of a node");

    /// <summary>A decimal number of the line, as the value of a property.</summary>
    public PropertyValue Number(int index, string key) => CellValue.Read(key, CellKind.Number, _cells[index]);

    public void Dispose() => _reader.Dispose();
}
