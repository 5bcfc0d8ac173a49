using System.Text.Unicode;
using CsvHelper;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>Reads the rows of a file in UTF-8, or in UTF-16 with a byte order mark. What is wrong with them names the line.</summary>
internal sealed class CsvRows(ImportFile file, CsvReaderOptions options) : IDisposable
{
    /// <summary>An element has at most 1 MiB of properties, of which quotes take twice as much, and JSON six times.</summary>
    private const int RowBytesMax = 8 * 1024 * 1024;

    private readonly CsvReader _reader = CsvReader.Create(
        file.Open(),
        options with
        {
            HasHeader = false, TrackLineNumbers = true, MaxRecordSize = RowBytesMax, MalformedData = CsvMalformedDataHandling.Throw,
        });

    /// <summary>Whether the header has a blank after each separator, as people type it. Null before it is read.</summary>
    private bool? _isPadded;

    /// <summary>Where the row begins, from 1.</summary>
    public long Line { get; private set; }

    /// <summary>How many cells it has.</summary>
    public int Count => _reader.FieldCount;

    /// <summary>The text of a cell.</summary>
    public string this[int index] =>
        _isPadded is true && BeginsWithBlank(index) ? _reader.GetString(index).TrimStart(' ') : _reader.GetString(index);

    /// <summary>Goes to the next row that is not blank.</summary>
    /// <exception cref="ImportException">It is faulty.</exception>
    public bool Read()
    {
        do
        {
            if (!TryRead())
            {
                return false;
            }
        }
        while (IsBlank());

        _isPadded ??= Count > 1 && Enumerable.Range(1, Count - 1).All(BeginsWithBlank);
        return true;
    }

    /// <summary>Whether a cell has nothing, not even quotes: these are an empty text.</summary>
    public bool IsEmpty(int index) => _isPadded is true ? HasOnlyBlanks(index) : _reader.GetRawSpan(index).IsEmpty;

    /// <inheritdoc/>
    public void Dispose() => _reader.Dispose();

    private bool BeginsWithBlank(int index) => _reader.GetRawSpan(index).StartsWith(" "u8);

    private bool HasOnlyBlanks(int index) => !_reader.GetRawSpan(index).ContainsAnyExcept(" \t"u8);

    private bool TryRead()
    {
        try
        {
            if (!_reader.Read())
            {
                return false;
            }
        }
        catch (CsvFormatException exception)
        {
            throw new ImportException(file.Name, Math.Max(exception.LineNumber, 1), exception.Message.TrimEnd('.'), exception);
        }

        Line = _reader.LineNumber;
        return Utf8.IsValid(_reader.RawRecord)
            ? true
            : throw new ImportException(file.Name, Line, "the text is not in UTF-8: save the file as UTF-8");
    }

    private bool IsBlank()
    {
        for (int i = 0; i < Count; i++)
        {
            if (!HasOnlyBlanks(i))
            {
                return false;
            }
        }

        return true;
    }
}
