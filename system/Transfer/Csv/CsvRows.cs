using System.Text;
using System.Text.Unicode;
using CsvHelper;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Csv;

/// <summary>Reads the header and the rows of a CSV file. Each error names its line.</summary>
internal sealed class CsvRows : IDisposable
{
    /// <summary>An element has at most 1 MiB of properties; quoting can double that, and JSON escapes can multiply it by six.</summary>
    private const int RowBytesMax = 8 * 1024 * 1024;

    private const int ColumnBytes = 256;

    /// <summary>The lines in which a missing header must show. In a long text column, any name may occur by chance.</summary>
    private const int ComparedLines = 1000;

    private readonly string _name;
    private readonly CsvLayout _layout;
    private readonly CsvReader _reader;

    /// <summary>Whether the header has a space after each separator, as in hand-written files.</summary>
    private bool _isPadded;

    /// <summary>Whether the current row is data that <see cref="Read"/> has yet to return.</summary>
    private bool _isPending;
    private int _columns;
    private HeaderRow? _header;

    /// <param name="name">The name of the file.</param>
    /// <param name="text">The file, positioned at its start. The caller disposes it.</param>
    /// <exception cref="FormatException">The separator is ambiguous.</exception>
    public CsvRows(string name, Utf8Stream text)
    {
        _name = name;
        _layout = CsvLayout.Of(text.Peek(CsvLayout.SampleBytes));
        IsUndirected = UndirectedEdges.AreDeclaredIn(Encoding.UTF8.GetString(text.Peek(CsvLayout.SampleBytes).Span[.._layout.Start]));
        text.Skip(_layout.Start);
        Comments = _layout.Comments;
        CsvReaderOptions options = CsvLayout.OptionsFor(_layout.Separator) with
        {
            TrackLineNumbers = true, MaxRecordSize = RowBytesMax, MalformedData = CsvMalformedDataHandling.Throw,
        };
        _reader = CsvReader.Create(text, options, leaveOpen: true);
    }

    /// <summary>The one-based line on which the current row starts.</summary>
    public long Line { get; private set; }

    /// <summary>The number of comment lines read so far.</summary>
    public long Comments { get; private set; }

    /// <summary>The number of rows so far that repeat the header, as in files that were joined.</summary>
    public long Headers { get; private set; }

    /// <inheritdoc cref="HeaderRow.IsAssumed"/>
    public bool IsHeaderAssumed => _header is { IsAssumed: true };

    /// <summary>Whether the comments above the table call the graph undirected.</summary>
    public bool IsUndirected { get; }

    public char Separator => _layout.Separator;

    public int Count => _reader.FieldCount;

    /// <summary>
    /// The text of a cell. Spaces around quotes are padding; other leading spaces are padding only if the header is padded.
    /// </summary>
    public string this[int index] => _reader.GetRawSpan(index) is var raw && raw.TrimStart((byte)' ') is [(byte)'"', ..]
        ? _reader.GetString(index)
        : Encoding.UTF8.GetString(_isPadded ? raw.TrimStart((byte)' ') : raw);

    /// <summary>Reads the first row.</summary>
    /// <param name="memory">Is charged for the columns; null for no limit.</param>
    /// <exception cref="ImportException">The row is not a valid header.</exception>
    public CsvHeader ReadHeader(ImportMemory? memory)
    {
        if (!Read())
        {
            throw new ImportException(_name, 1, "the file is empty: it needs a header");
        }

        memory?.Header.Raise((long)ColumnBytes * Math.Min(Count, CsvHeader.ExportedColumnsMax));
        try
        {
            string[] cells = Count <= CsvHeader.ExportedColumnsMax
                ? [.. Enumerable.Range(0, Count).Select(i => this[i])]
                : throw CsvHeader.TooWide();
            _isPadded = Count > 1 && Enumerable.Range(1, Count - 1).All(i => _reader.GetRawSpan(i).StartsWith(" "u8));
            _isPending = CsvHeader.IsEdgeList(cells, _layout.Separator);
            CsvHeader header = _isPending ? CsvHeader.OfEdgeList(Count) : CsvHeader.Of(_isPadded ? [.. cells.Select(Unpadded)] : cells);
            _columns = header.Columns.Length;
            _header = _isPending ? null : new HeaderRow(cells, header);
            return header;
        }
        catch (FormatException exception)
        {
            throw new ImportException(_name, Line, exception.Message, exception);
        }
    }

    /// <summary>Moves to the next row that is neither blank, nor a comment, nor the header once more.</summary>
    /// <exception cref="ImportException">The row is malformed.</exception>
    public bool Read()
    {
        if (_isPending)
        {
            _isPending = false;
            return true;
        }

        while (TryRead())
        {
            if (IsComment())
            {
                Comments++;
            }
            else if (!AreBlank(from: 0) && !IsHeader())
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether a cell is completely empty. A pair of quotes is an empty string, not an empty cell.</summary>
    public bool IsEmpty(int index) => _isPadded ? HasOnlyBlanks(index) : _reader.GetRawSpan(index).IsEmpty;

    public void Dispose() => _reader.Dispose();

    private static string Unpadded(string cell) => cell.TrimStart(' ');

    private bool HasOnlyBlanks(int index) => !_reader.GetRawSpan(index).ContainsAnyExcept(" \t"u8);

    /// <summary>A row that fits the header, such as <c>#fff,white</c>, is data unless there are other signs of a comment.</summary>
    private bool IsComment() => _columns > 0 && _reader.RawRecord is [(byte)'#', .. var rest]
        && (Count != _columns || (rest is [(byte)' ', ..] && (_layout.Comments > 0 || AreBlank(from: 1))));

    private bool IsHeader()
    {
        try
        {
            if (_header?.IsRepeatedBy(this) is true)
            {
                Headers++;
                return true;
            }

            if (Line <= _layout.Lines + ComparedLines && Count == _columns)
            {
                _header?.CheckAgainst(this);
            }

            return false;
        }
        catch (FormatException exception)
        {
            throw new ImportException(_name, Line, exception.Message, exception);
        }
    }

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
            throw new ImportException(_name, _layout.Lines + Math.Max(exception.LineNumber, 1), exception.Message.TrimEnd('.'), exception);
        }

        Line = _layout.Lines + _reader.LineNumber;
        return Utf8.IsValid(_reader.RawRecord)
            ? true
            : throw new ImportException(_name, Line, "the text is not in UTF-8: save the file as UTF-8");
    }

    private bool AreBlank(int from)
    {
        for (int i = from; i < Count; i++)
        {
            if (!HasOnlyBlanks(i))
            {
                return false;
            }
        }

        return true;
    }
}
