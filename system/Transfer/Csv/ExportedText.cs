// An export inserts an apostrophe wherever a spreadsheet would evaluate or convert a text, and an import removes it. The id space in the
// header identifies the file as an export and gives its escaping version; in other files an apostrophe is part of the text.

using System.Buffers;
using System.Text.RegularExpressions;
using SimGraph.Storage;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.Csv;

/// <summary>Escapes texts in exported CSV files; see docs/database/archive-formats.md.</summary>
internal static partial class ExportedText
{
    private const string CommonSpace = "simgraph";
    private const string SecondSpace = "simgraph-2";
    private const char Mark = '\'';

    private static readonly SearchValues<char> Beginnings = SearchValues.Create("=+-@\t\r\n");

    /// <summary>The id space of the files of a version.</summary>
    public static string SpaceOf(int version) => version == 1 ? CommonSpace : SecondSpace;

    /// <summary>The version that a header cell names; 0 if it names none.</summary>
    public static int VersionOf(string cell) => cell.EndsWith($"({CommonSpace})", StringComparison.Ordinal) ? 1
        : cell.EndsWith($"({SecondSpace})", StringComparison.Ordinal) ? 2
        : 0;

    /// <summary>Maps all versions to one id space, because edges of one version may refer to nodes of another.</summary>
    public static CsvColumn InCommonSpace(CsvColumn column) => column.Space == SecondSpace ? column with { Space = CommonSpace } : column;

    /// <summary>Whether version 1 writes the text as version 2 does.</summary>
    public static bool FitsFirstVersion(string text, CellKind kind) => Write(text, kind, 1) == Write(text, kind, 2);

    /// <summary>Escapes a text for a cell.</summary>
    public static string Write(string text, CellKind kind, int version)
    {
        string inner = HasAllMarks(kind, version) ? SpreadsheetText.MarkInnerFormulas(text) : text;
        return IsMarked(inner, kind, version) ? $"{Mark}{inner}" : inner;
    }

    /// <summary>Unescapes the text of a cell.</summary>
    public static string Read(string cell, CellKind kind, int version)
    {
        string inner = cell.StartsWith(Mark) && IsMarked(cell, kind, version) ? cell[1..] : cell;
        return HasAllMarks(kind, version) ? SpreadsheetText.UnmarkInnerFormulas(inner) : inner;
    }

    private static bool HasAllMarks(CellKind kind, int version) => version >= 2 && kind is CellKind.Text or CellKind.Texts or CellKind.Json;

    /// <summary>Ignores leading apostrophes; otherwise a text that starts with one would lose it on import.</summary>
    private static bool IsMarked(string text, CellKind kind, int version)
    {
        ReadOnlySpan<char> rest = text.AsSpan().TrimStart(Mark);
        return version > 0 && kind is not (CellKind.Integer or CellKind.Number) && !rest.IsEmpty
            && (Beginnings.Contains(rest[0]) || (HasAllMarks(kind, version) && IsConverted(rest.Trim())));
    }

    private static bool IsConverted(ReadOnlySpan<char> text) => SpreadsheetText.BeginsWithFormula(text) || Constant().IsMatch(text)
        || (text.ContainsAnyInRange('0', '9') && NumberOrDate().IsMatch(text));

    [GeneratedRegex(
        @"^(true|false|wahr|falsch|vrai|faux|verdadero|falso|#N/A|#[A-Z/0]+[!?])\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Constant();

    /// <summary>Matches digits and punctuation, plus only the letters that occur in numbers, times, dates and amounts.</summary>
    [GeneratedRegex(
        @"^(?>\P{L}+|(?<=[0-9.])[etz](?!\p{L})|(?<=[0-9] ?)[ap]m?(?!\p{L})|(usd|eur|gbp|chf|kr|jan(uary?)?|feb(ruary?)?"
            + @"|mar(ch)?|m(ä|ae)?rz?|apr(il)?|ma[iy]|jun[ei]?|jul[iy]?|aug(ust)?|sep(t(ember)?)?|o[ck]t(ober)?"
            + @"|nov(ember)?|de[cz](ember)?)(?!\p{L}))+\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex NumberOrDate();
}
