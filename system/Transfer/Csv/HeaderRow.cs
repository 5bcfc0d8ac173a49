// Nothing marks the header of a CSV file. A file may lack it, and files that were joined have one each. Both show when the first row is
// compared with the others. Only an exact repetition is certain, so a file with any other sign is refused, and one edit of the header
// settles the question. Above plain texts, names and data look alike, so the import reports what it has taken for the header.

using System.Globalization;
using System.Text.RegularExpressions;

namespace SimGraph.Transfer.Csv;

/// <summary>Compares the cells of a header with those of later rows.</summary>
internal sealed partial class HeaderRow(string[] cells, CsvHeader header)
{
    private const char ByteOrderMark = '\uFEFF';

    private readonly HashSet<string> _names = new(cells.Select(NameOf), StringComparer.OrdinalIgnoreCase);
    private readonly bool _beginsWithEnds = header.HasEdges && CsvDialects.BeginsWithEnds(cells);
    private bool _isConfirmed;

    /// <summary>The forms of the names that may be values. A role, a type or a series such as 2019, 2020 shows a real header.</summary>
    private string?[] Forms => field ??= Array.Exists(header.Columns, static one => one.IsTyped || !IsPlain(one.Role)) ? []
        : IsSeries([.. cells.Where(CsvHeader.IsNumber).Select(static cell => double.Parse(cell, CultureInfo.InvariantCulture))])
            ? [.. cells.Select(static cell => CsvHeader.IsNumber(cell) ? null : FormOf(cell))]
            : [.. cells.Select(FormOf)];

    /// <summary>Whether nothing so far tells the header from a row: it has no role or type, and stands above texts only.</summary>
    public bool IsAssumed => !_isConfirmed && Forms.Length > 0;

    /// <summary>Whether the current row is this header once more.</summary>
    /// <exception cref="FormatException">The row seems to be another header.</exception>
    public bool IsRepeatedBy(CsvRows rows)
    {
        string first = rows[0];
        bool beginsFile = first.StartsWith(ByteOrderMark) || (_beginsWithEnds && rows.Count > 1 && first is [>= 'A', ..]
            && !Digits().IsMatch(first) && CsvDialects.BeginsWithEnds([first, rows[1]]));
        if (!beginsFile && !IsName(first) && !IsName(rows[rows.Count - 1]))
        {
            return false;
        }

        string[] row = [.. Enumerable.Range(0, rows.Count).Select(i => rows[i])];
        if (row.Select(NameOf).SequenceEqual(cells.Select(NameOf), StringComparer.OrdinalIgnoreCase))
        {
            return true;
        }

        bool namesIds = header.Columns[0].Role == CsvRole.Id && NameOf(first) == NameOf(cells[0]);
        string problem = beginsFile || Forms.Length == 0
            ? "the row looks like the header of another file: import the files separately"
            : "the row has most cells of the first, so the header seems to be missing, or files were joined: add one, or separate them";
        return beginsFile || namesIds || 2 * row.Count(IsName) > row.Length
            ? throw new FormatException($"{problem}; if the file is right, rename its columns")
            : false;
    }

    /// <summary>Refuses the header if one of its cells looks like the current cell of its column, or equals that of another.</summary>
    /// <exception cref="FormatException">The header seems to be data.</exception>
    public void CheckAgainst(CsvRows rows)
    {
        for (int i = 0; i < Forms.Length && i < rows.Count; i++)
        {
            string cell = rows[i].Trim();
            string? form = FormOf(cell);
            _isConfirmed |= IsValue(form) && !IsValue(Forms[i]);
            int like = form is not null && form == Forms[i] ? i
                : IsName(cell) ? Array.FindIndex(cells, name => name.Trim() == cell)
                : -1;
            if (like >= 0 && Forms[like] is not null)
            {
                throw new FormatException(
                    $"'{cells[like].Trim()}' in the first row looks like '{cell}' in this one, so the header seems to be missing: "
                        + "add one, such as id,name or source,target; if this is the header, give a column its type, as in name:string");
            }
        }
    }

    private static bool IsPlain(CsvRole role) => role is CsvRole.Property or CsvRole.Unnamed;

    private static bool IsValue(string? form) => form is "@" or "True" or ['0', ..];

    private static string NameOf(string cell) => cell.TrimStart(ByteOrderMark, '#', '%').Trim();

    private static bool IsSeries(double[] numbers) => numbers is [var first, var second, ..] && second > first
        && (numbers.Length > 2 || second == first + 1) && numbers.Index().All(one => one.Item == first + (one.Index * (second - first)));

    /// <summary>All numbers have one form, as have all addresses of email, and texts that differ only in their digits.</summary>
    private static string? FormOf(string cell) => cell.Trim() switch
    {
        "" => null,
        var text when CsvHeader.IsNumber(text) => "0",
        var text when bool.TryParse(text, out _) => bool.TrueString,
        var text => text.IndexOf('@') > 0 ? "@" : Digits().Replace(text, "0"),
    };

    private bool IsName(string cell) => NameOf(cell) is { Length: > 0 } name && _names.Contains(name) && !CsvHeader.IsNumber(name);

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();
}
