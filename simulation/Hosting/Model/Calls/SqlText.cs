using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Calls;

/// <summary>Names and classifies statements of SQL by their text.</summary>
internal static partial class SqlText
{
    /// <summary>Long enough for the condition at the end of most statements.</summary>
    public const int LineMax = 1000;

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline;

    /// <summary>
    /// Omits leading comments and long lists of columns, which would leave no room for the table and the condition. A column with a secret
    /// remains, because it hides the values of the statement.
    /// </summary>
    public static string Shorten(string sql) => Columns.Replace(LeadingComments.Replace(sql, string.Empty), static list =>
        Array.Find(list.Value["SELECT".Length..].Split(','), static column => Secrets.AreMentionedIn(column)) is { } secret
            ? $"SELECT {secret.Trim()}, ..." : "SELECT ...").TrimEnd().TrimEnd(';');

    /// <summary>Returns one line in which each value, and each list of values, is a question mark.</summary>
    public static string ShapeOf(string sql) => MessageText.Line(Lists.Replace(Value.Replace(sql, "?"), "?"), LineMax);

    /// <summary>Returns the shape of each statement of a batch.</summary>
    public static string[] ShapesOf(string sql) => Array.ConvertAll(
        Literal.Replace(sql, "?").Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries), ShapeOf);

    public static string LineOf(ProtocolMessage request) =>
        request.Detail.Length == 0 ? request.Text : MessageText.Line(request.Detail, LineMax);

    public static string HideLiterals(string sql) => Literal.Replace(sql, $"'{Secrets.Mask}'");

    public static bool Changes(string shape) => Change.IsMatch(shape);

    public static bool Commits(string shape) => Commit.IsMatch(shape);

    /// <summary>Whether it locks existing rows. It may lock several, also through foreign keys, so it can deadlock by itself.</summary>
    public static bool LocksRows(string shape) => RowLock.IsMatch(shape);

    public static bool ReadsTable(string shape) => shape.Contains(" FROM ", StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"^(?>\s+|--[^\n]*|/\*.*?\*/)+", Options)]
    private static partial Regex LeadingComments { get; }

    [GeneratedRegex(@"\bSELECT\s(?>(?:(?!\sFROM\s)[^'()?;]){40,})(?=\sFROM\s)", Options)]
    private static partial Regex Columns { get; }

    [GeneratedRegex(@"'(?:[^']|'')*'?")]
    private static partial Regex Literal { get; }

    // Generated names, as those of savepoints and temporary tables, count as values.
    [GeneratedRegex(@"'(?:[^']|'')*'?|[$@]\w+|[0-9a-f]{8}(?:-?[0-9a-f]{4}){6}|(?<![\w""])-?[0-9][0-9.]*", Options)]
    private static partial Regex Value { get; }

    [GeneratedRegex(@"\?(?:(?:,\s*|\),\s*\()\?)+")]
    private static partial Regex Lists { get; }

    [GeneratedRegex(@"^(?:WITH\b.*[()] ?)?(?:INSERT|UPDATE|DELETE|MERGE|REPLACE INTO|TRUNCATE|CALL|DO|COPY .* FROM STDIN)\b", Options)]
    private static partial Regex Change { get; }

    [GeneratedRegex(@"^(?:COMMIT|END)\b", Options)]
    private static partial Regex Commit { get; }

    [GeneratedRegex(
        @"^(?:WITH\b.*[()] ?)?(?:UPDATE|DELETE|MERGE)\b|\b(?:FOR|DO|KEY) (?:UPDATE|SHARE)\b(?!.*(?:SKIP LOCKED|NOWAIT))", Options)]
    private static partial Regex RowLock { get; }
}
