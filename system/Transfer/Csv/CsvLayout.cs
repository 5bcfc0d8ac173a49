// CSV does not declare its separator, comments or header, so they are inferred from the start of the file. If two interpretations fit
// equally well, the file is refused, because a wrong guess would misread every row.

using System.Text;
using CsvHelper;

namespace SimGraph.Transfer.Csv;

/// <summary>Where the table of a CSV file begins, and what separates its cells.</summary>
/// <param name="Start">Bytes before the first row.</param>
/// <param name="Lines">Lines before the first row.</param>
/// <param name="Comments">Comment lines before the first row.</param>
/// <param name="Separator">The cell separator.</param>
internal sealed record CsvLayout(int Start, int Lines, int Comments, char Separator)
{
    /// <summary>The layout is derived from this many bytes.</summary>
    public const int SampleBytes = 256 * 1024;

    private const int SampleRows = 50;
    private const string Separators = ",;\t| ";

    /// <summary>Derives the layout from the beginning of a file.</summary>
    /// <exception cref="FormatException">The separator is ambiguous, or the header has too many columns.</exception>
    public static CsvLayout Of(ReadOnlyMemory<byte> sample)
    {
        List<CsvLayout> comments = [];
        CsvLayout table = new(0, 0, 0, ',');
        char? declared = null;
        while (table.Start < sample.Length)
        {
            ReadOnlySpan<byte> rest = sample.Span[table.Start..];
            ReadOnlySpan<byte> line = rest.IndexOfAny("\r\n"u8) is >= 0 and int end ? rest[..end] : rest;
            if (line is [(byte)'#' or (byte)'%', ..])
            {
                comments.Add(table);
            }
            else if (Declaration(line) is { } separator)
            {
                declared = separator;
            }
            else if (line.ContainsAnyExcept(" \t,;"u8) || line.Length > CsvHeader.ColumnsMax)
            {
                break;
            }

            int length = line.Length + (rest[line.Length..].StartsWith("\r\n"u8) ? 2 : 1);
            table = new CsvLayout(Math.Min(table.Start + length, sample.Length), table.Lines + 1, comments.Count, table.Separator);
        }

        // If there are no other lines, the apparent comments are the table.
        if (table.Start == sample.Length && comments.Count > 0)
        {
            (table, comments) = (comments[0], []);
        }

        table = table with { Separator = declared ?? Detect(sample[table.Start..], sample.Length < SampleBytes) };
        return comments.Count == 0 ? table : table.HeaderAmong(comments, sample) ?? table;
    }

    /// <summary>The options with which the table is read.</summary>
    public static CsvReaderOptions OptionsFor(char separator) =>
        new() { HasHeader = false, Separator = separator, TrimWhitespace = separator != ' ', WhitespaceCharacters = " " };

    /// <summary>Parses Excel's separator declaration, such as <c>sep=;</c>.</summary>
    private static char? Declaration(ReadOnlySpan<byte> line) =>
        line.Trim((byte)'"') is [_, _, _, (byte)'=', < 0x80 and not (byte)'"' and var separator, .. var padding] trimmed
            && Ascii.EqualsIgnoreCase(trimmed[..3], "sep"u8) && !padding.ContainsAnyExcept(separator)
            ? (char)separator
            : null;

    private static char Detect(ReadOnlyMemory<byte> table, bool isComplete)
    {
        Reading[] readings = [.. Separators.Select(separator => Reading.Of(table, separator, isComplete))];
        if (Array.Exists(readings, static reading => reading.Separator != ' ' && CsvHeader.IsTooWide(reading.First)))
        {
            throw CsvHeader.TooWide();
        }

        Reading[] possible = [.. readings.Where(static reading => reading.IsPossible)];
        if (possible.Length == 0)
        {
            // If all later rows are wider than the first, the first is a title above the header. Reading the rows reports that.
            bool isTyped = readings[0].First is [string only] && only.Contains(':', StringComparison.Ordinal);
            return isTyped ? ',' : Array.Find(readings, static reading => reading.HasTitle && reading.Separator != ' ')?.Separator ?? ',';
        }

        // A name may contain a comma or a semicolon, but rarely a tab.
        Reading[] best = Prefer(possible, static reading => reading.Misfits == 0);
        best = Prefer(best, static reading => CsvHeader.HasRoles(reading.First));
        best = Prefer(best, static reading => reading.Separator == '\t');
        best = Prefer(best, static reading => Array.TrueForAll(reading.First, HasBalancedParentheses));
        return best is [{ Misfits: 0 } one, { } other, ..]
            ? throw new FormatException(
                $"the separator may be '{one.Separator}' or '{other.Separator}': declare it in a first line, such as sep={other.Separator}")
            : best.MinBy(static reading => reading.Misfits)!.Separator;
    }

    private static Reading[] Prefer(Reading[] readings, Predicate<Reading> isBetter) =>
        readings.Length > 1 && Array.FindAll(readings, isBetter) is { Length: > 0 } better ? better : readings;

    private static bool HasBalancedParentheses(string name) => name.AsSpan().Count('(') == name.AsSpan().Count(')');

    /// <summary>A header may look like a comment: SNAP writes <c># FromNodeId ToNodeId</c>, and a column may be named <c>#</c>.</summary>
    private CsvLayout? HeaderAmong(List<CsvLayout> comments, ReadOnlyMemory<byte> sample)
    {
        string[] row = FirstRow(sample, Start);
        if (row.Length < 2 || CsvHeader.HasRoles(row))
        {
            return null;
        }

        CsvLayout last = comments[^1] with { Separator = Separator };
        int text = last.Start + sample.Span[last.Start..].IndexOfAnyExcept("#% "u8);
        if (FirstRow(sample, text) is var names && names.Length == row.Length && CsvHeader.HasRoles(names))
        {
            return last with { Start = text };
        }

        bool HasWidthOfRow(CsvLayout line) => FirstRow(sample, line.Start).Length == row.Length;
        if (CsvHeader.IsEdgeList(row, Separator))
        {
            return null;
        }

        return comments.Take(SampleRows).FirstOrDefault(line => sample.Span[line.Start + 1] != ' ' && HasWidthOfRow(line)) is { } tight
            ? tight with { Separator = Separator }
            : HasWidthOfRow(last) && Array.Exists(row, CsvHeader.IsNumber) ? last : null;
    }

    private string[] FirstRow(ReadOnlyMemory<byte> sample, int start)
    {
        using CsvReader reader = CsvReader.Create(sample[start..], OptionsFor(Separator));
        return reader.Read() ? Cells(reader) : [];
    }

    private static string[] Cells(CsvReader reader) =>
        CsvColumn.JoinOptions([.. Enumerable.Range(0, reader.FieldCount).Select(i => reader.GetString(i))]);

    /// <summary>The first rows, split by one candidate separator.</summary>
    /// <param name="Separator">The separator.</param>
    /// <param name="First">The cells of the first row.</param>
    /// <param name="Misfits">The number of rows with misplaced quotes, or with a different number of cells from the first row.</param>
    /// <param name="HasTitle">Whether several rows follow the first, all of the same greater width.</param>
    private sealed record Reading(char Separator, string[] First, int Misfits, bool HasTitle)
    {
        /// <summary>Spaces are common in names, so they are accepted as separators only in edge lists.</summary>
        public bool IsPossible => First.Length > 1
            && (Separator != ' ' || CsvHeader.IsEdgeList(First, Separator)
                || (Misfits == 0 && CsvDialects.BeginsWithEnds(First) && !First[0].AsSpan().ContainsAny(Separators)));

        public static Reading Of(ReadOnlyMemory<byte> table, char separator, bool isComplete)
        {
            int malformed = 0;
            int end = isComplete ? table.Length : table.Span.LastIndexOfAny("\r\n"u8) is > 0 and int lineEnd ? lineEnd : table.Length;
            using CsvReader reader = CsvReader.Create(table[..end], OptionsFor(separator) with { OnMalformedRecord = _ => malformed++ });
            string[] first = reader.Read() ? Cells(reader) : [];
            List<int> widths = [];
            while (widths.Count < SampleRows && reader.Read())
            {
                if (reader.RawRecord is not [(byte)'#', ..] && reader.RawRecord.ContainsAnyExcept(" \t,;"u8))
                {
                    widths.Add(reader.FieldCount);
                }
            }

            bool hasTitle = widths.Count > 1 && widths[0] > first.Length && widths.TrueForAll(width => width == widths[0]);
            return new Reading(separator, first, malformed + widths.Count(width => width != first.Length), hasTitle);
        }
    }
}
