using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Calls;

// Recordings identify a call by its name, so the results of Shorten and ShapeOf must never change.
/// <summary>Removes the values from SQL, and shortens it. <see cref="SqlReader"/> finds out what a statement does.</summary>
internal static partial class SqlText
{
    /// <summary>Long enough for the condition at the end of most statements.</summary>
    public const int LineMax = 1000;

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline;

    /// <summary>
    /// Omits leading comments and long lists of columns, which would leave no room for the table and the condition. A column with a secret
    /// remains, which explains the masks in the result.
    /// </summary>
    public static string Shorten(string sql) => Columns().Replace(LeadingComments().Replace(sql, string.Empty), static list =>
        Array.Find(list.Value["SELECT".Length..].Split(','), static column => Secrets.AreMentionedIn(column)) is { } secret
            ? $"SELECT {secret.Trim()}, ..." : "SELECT ...").TrimEnd().TrimEnd(';');

    /// <summary>Returns one line in which each value, and each list of values, is a question mark.</summary>
    public static string ShapeOf(string sql)
    {
        // An apostrophe in a comment would turn the values into text, and the text into values.
        string code = QuotedOrComment().Replace(sql, static token =>
            token.Value[0] is '-' or '/' ? token.Value.Replace('\'', ' ') : token.Value);
        return MessageText.Line(Lists().Replace(Value().Replace(code, "?"), "?"), LineMax);
    }

    /// <summary>Returns the shape of each statement of a batch.</summary>
    public static string[] ShapesOf(string sql) => Array.ConvertAll(
        Literal().Replace(sql, "?").Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries), ShapeOf);

    /// <summary>Like <see cref="ShapesOf"/>, but for judging: comments are removed, and nothing is cut off or masked.</summary>
    public static string[] WholeShapesOf(string sql)
    {
        string code = QuotedOrComment().Replace(sql, static token => token.Value[0] switch
        {
            '"' => token.Value,
            '-' or '/' => " ",
            _ => "?",
        });
        string shapes = Lists().Replace(Number().Replace(Spaces().Replace(code, " "), "?"), "?");
        return shapes.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    public static string LineOf(ProtocolMessage request) =>
        request.Detail.Length == 0 ? request.Text : MessageText.Line(request.Detail, LineMax);

    public static string HideLiterals(string sql) => Literal().Replace(sql, $"'{Secrets.Mask}'");

    /// <summary>Counts the keyword NULL, but not the same word in a literal, a quoted name or a comment.</summary>
    public static int CountNulls(string sql) =>
        sql.Contains("NULL", StringComparison.OrdinalIgnoreCase) ? SqlToken.Split(sql).Count(static token => token.Is("NULL")) : 0;

    /// <summary>
    /// Returns the number after <c>LIMIT</c> or <c>FETCH FIRST</c> in the text of a call; null without one. That text cannot be split into
    /// tokens, because it has lost the line breaks that end its comments.
    /// </summary>
    public static int? LimitOf(string sql) =>
        RowLimit().Matches(sql).Max(static limit => (int?)int.Parse(limit.Groups[1].Value, CultureInfo.InvariantCulture));

    [GeneratedRegex(@"\b(?:LIMIT(?: [0-9]+,)?|FETCH (?:FIRST|NEXT)) \(?'?([0-9]{1,9})\b", Options)]
    private static partial Regex RowLimit();

    [GeneratedRegex(@"^(?>\s+|--[^\n]*|/\*.*?\*/)+", Options)]
    private static partial Regex LeadingComments();

    [GeneratedRegex(@"\bSELECT\s(?>(?:(?!\sFROM\s)[^'()?;]){40,})(?=\sFROM\s)", Options)]
    private static partial Regex Columns();

    [GeneratedRegex(@"'(?:[^']|'')*'?")]
    private static partial Regex Literal();

    [GeneratedRegex(@"\bE'(?>[^'\\]+|''|\\.)*'?|'(?>[^']+|'')*'?|""[^""]*""|--[^\n]*|/\*.*?\*/", Options)]
    private static partial Regex QuotedOrComment();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    /// <summary>A number or a parameter.</summary>
    [GeneratedRegex(@"(?<![\w""$])(?:[$@]\w+|-?[0-9][0-9.]*\b)")]
    private static partial Regex Number();

    // Generated names, as those of savepoints and temporary tables, count as values.
    [GeneratedRegex(@"'(?:[^']|'')*'?|[$@]\w+|[0-9a-f]{8}(?:-?[0-9a-f]{4}){6}|(?<![\w""])-?[0-9][0-9.]*", Options)]
    private static partial Regex Value();

    [GeneratedRegex(@"\?(?:(?:,\s*|\),\s*\()\?)+")]
    private static partial Regex Lists();
}
