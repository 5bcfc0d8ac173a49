// A spreadsheet evaluates a cell that begins with = + - or @ (OWASP, "CSV Injection"). If it expects semicolons or tabs between cells, it
// splits a comma-separated line at those characters and at line breaks, regardless of quotes, so a formula may also begin inside a field.

using System.Text.RegularExpressions;

namespace SimGraph.Storage;

/// <summary>Finds formulas in CSV fields, and escapes them with an apostrophe.</summary>
internal static partial class SpreadsheetText
{
    private const string Operator = "[=+\\-@\uFF1D\uFF0B\uFF0D\uFF20]";
    private const string Boundary = "([;\t\r\n](?>[ \"]*))";

    /// <summary>Whether the text needs a leading apostrophe.</summary>
    public static bool BeginsWithFormula(ReadOnlySpan<char> text) => LeadingFormula().IsMatch(text);

    /// <summary>Puts an apostrophe before each formula that follows a semicolon, a tab or a line break.</summary>
    public static string MarkInnerFormulas(string text) => InnerFormula().Replace(text, "$1'");

    /// <summary>The inverse of <see cref="MarkInnerFormulas"/>.</summary>
    public static string UnmarkInnerFormulas(string text) => MarkedInnerFormula().Replace(text, "$1");

    [GeneratedRegex($"^({Operator}|[\t\r\n])")]
    private static partial Regex LeadingFormula();

    [GeneratedRegex($"{Boundary}(?='*{Operator})")]
    private static partial Regex InnerFormula();

    [GeneratedRegex($"{Boundary}'(?='*{Operator})")]
    private static partial Regex MarkedInnerFormula();
}
