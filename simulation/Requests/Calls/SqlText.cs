using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Requests.Calls;

/// <summary>Names and classifies statements of SQL by their text.</summary>
internal static partial class SqlText
{
    /// <summary>Long enough for the condition at the end of most statements.</summary>
    public const int LineMax = 1000;

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline;

    /// <summary>
    /// Omits leading comments and long lists of columns, which would leave no room for the table and the condition. A column with a secret
    /// remains, which explains the masks in the result.
    /// </summary>
    public static string Shorten(string sql) => Columns.Replace(LeadingComments.Replace(sql, string.Empty), static list =>
        Array.Find(list.Value["SELECT".Length..].Split(','), static column => Secrets.AreMentionedIn(column)) is { } secret
            ? $"SELECT {secret.Trim()}, ..." : "SELECT ...").TrimEnd().TrimEnd(';');

    /// <summary>Returns one line in which each value, and each list of values, is a question mark.</summary>
    public static string ShapeOf(string sql)
    {
        // An apostrophe in a comment would turn the values into text, and the text into values.
        string code = QuotedOrComment.Replace(sql, static token =>
            token.Value[0] is '-' or '/' ? token.Value.Replace('\'', ' ') : token.Value);
        return MessageText.Line(Lists.Replace(Value.Replace(code, "?"), "?"), LineMax);
    }

    /// <summary>Returns the shape of each statement of a batch.</summary>
    public static string[] ShapesOf(string sql) => Array.ConvertAll(
        Literal.Replace(sql, "?").Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries), ShapeOf);

    /// <summary>Like <see cref="ShapesOf"/>, but for judging: comments are removed, and nothing is cut off or masked.</summary>
    public static string[] WholeShapesOf(string sql)
    {
        string code = QuotedOrComment.Replace(sql, static token => token.Value[0] switch
        {
            '"' => token.Value,
            '-' or '/' => " ",
            _ => "?",
        });
        string shapes = Lists.Replace(Number.Replace(Spaces.Replace(code, " "), "?"), "?");
        return shapes.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    public static string LineOf(ProtocolMessage request) =>
        request.Detail.Length == 0 ? request.Text : MessageText.Line(request.Detail, LineMax);

    public static string HideLiterals(string sql) => Literal.Replace(sql, $"'{Secrets.Mask}'");

    /// <summary>Counts the keyword NULL, but not the same word in a literal, a quoted name or a comment.</summary>
    public static int CountNulls(string sql) =>
        sql.Contains("NULL", StringComparison.OrdinalIgnoreCase) ? SqlToken.Split(sql).Count(static token => token.Is("NULL")) : 0;

    public static bool Changes(string shape) => Change.IsMatch(shape);

    public static bool Deletes(string shape) => shape.Split(' ')[0].ToUpperInvariant() is "DELETE" or "TRUNCATE" or "DROP";

    public static bool Commits(string shape) => Commit.IsMatch(shape);

    public static bool BeginsOrEndsTransaction(string shape) => Boundary.IsMatch(shape);

    public static bool IsInTransactionAfter(bool wasInTransaction, string shape) =>
        Boundary.Match(shape) is { Success: true } boundary ? boundary.Groups["begin"].Success : wasInTransaction;

    /// <summary>Whether it is a query that calls a function. Only the server knows whether that writes.</summary>
    public static bool CallsFunction(string shape) => Query.IsMatch(shape) && FunctionCall.IsMatch(shape);

    /// <summary>See <see cref="ObservedCall.Writes"/>. <c>EXECUTE</c> runs a statement whose text is unknown.</summary>
    public static bool MayWrite(string shape) =>
        Changes(shape) || Commits(shape) || CallsFunction(shape) || shape.StartsWith("EXECUTE", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether it may lock several existing rows, also through foreign keys or a procedure, and so deadlock by itself.</summary>
    public static bool LocksRows(string shape) => RowLock.IsMatch(shape);

    /// <summary>Whether a batch may write what it has read before. A plain change checks its condition again under a lock.</summary>
    public static bool ReadsAndWrites(string[] shapes) => Array.Exists(shapes, MayWrite) && Array.Exists(shapes, Reading.IsMatch);

    /// <summary>Whether it asks for, or releases, a lock that outlasts transactions; null if it does neither.</summary>
    public static bool? TakesLock(string shape) => SessionLock.Match(shape) is { Success: true } use ? use.Groups["take"].Success : null;

    /// <summary>Whether a change answers with values of its rows.</summary>
    public static bool ReturnsRows(string shape) => Mentions(shape, "RETURNING");

    /// <summary>Returns the number after <c>LIMIT</c> or <c>FETCH FIRST</c> in a statement with its values; null without one.</summary>
    public static int? LimitOf(string sql) =>
        RowLimit.Matches(sql).Max(static limit => (int?)int.Parse(limit.Groups[1].Value, CultureInfo.InvariantCulture));

    public static bool ReadsTable(string shape) => From.IsMatch(shape);

    /// <summary>Whether a statement has an identifier, with or without quotes.</summary>
    public static bool Mentions(string shape, string name) => Regex.IsMatch(shape, $@"(?<!\w){Regex.Escape(name)}(?!\w)", Options);

    [GeneratedRegex(@"\b(?:LIMIT(?: [0-9]+,)?|FETCH (?:FIRST|NEXT)) \(?'?([0-9]{1,9})\b", Options)]
    private static partial Regex RowLimit { get; }

    [GeneratedRegex(@"\bFROM\b", Options)]
    private static partial Regex From { get; }

    [GeneratedRegex(@"^(?>\s+|--[^\n]*|/\*.*?\*/)+", Options)]
    private static partial Regex LeadingComments { get; }

    [GeneratedRegex(@"\bSELECT\s(?>(?:(?!\sFROM\s)[^'()?;]){40,})(?=\sFROM\s)", Options)]
    private static partial Regex Columns { get; }

    [GeneratedRegex(@"'(?:[^']|'')*'?")]
    private static partial Regex Literal { get; }

    [GeneratedRegex(@"\bE'(?>[^'\\]+|''|\\.)*'?|'(?>[^']+|'')*'?|""[^""]*""|--[^\n]*|/\*.*?\*/", Options)]
    private static partial Regex QuotedOrComment { get; }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces { get; }

    /// <summary>A number or a parameter.</summary>
    [GeneratedRegex(@"(?<![\w""$])(?:[$@]\w+|-?[0-9][0-9.]*\b)")]
    private static partial Regex Number { get; }

    [GeneratedRegex(@"^[( ]*(?:SELECT|WITH|VALUES)\b", Options)]
    private static partial Regex Query { get; }

    // In the grammar of SQL, these keywords precede a parenthesis too. Only an aggregate takes a star.
    [GeneratedRegex(
        @"(?:""|\b(?!(?:SELECT|FROM|JOIN|LATERAL|ON|USING|WHERE|HAVING|BY|AND|OR|NOT|IN|ANY|ALL|EXISTS|AS|VALUES|UNION|WHEN|THEN|ELSE"
            + @"|OVER|CAST|COALESCE)\b)\w+) ?\((?!\*)",
        Options)]
    private static partial Regex FunctionCall { get; }

    // Generated names, as those of savepoints and temporary tables, count as values.
    [GeneratedRegex(@"'(?:[^']|'')*'?|[$@]\w+|[0-9a-f]{8}(?:-?[0-9a-f]{4}){6}|(?<![\w""])-?[0-9][0-9.]*", Options)]
    private static partial Regex Value { get; }

    [GeneratedRegex(@"\?(?:(?:,\s*|\),\s*\()\?)+")]
    private static partial Regex Lists { get; }

    [GeneratedRegex(@"^(?:WITH\b.*[()] ?)?(?:INSERT|UPDATE|DELETE|MERGE|REPLACE INTO|TRUNCATE|CALL|DO|COPY .* FROM STDIN)\b", Options)]
    private static partial Regex Change { get; }

    [GeneratedRegex(@"^(?:(?<begin>BEGIN|START TRANSACTION|XA START|XA BEGIN)|(?:XA )?(?:COMMIT|ROLLBACK)(?!.* TO ))\b", Options)]
    private static partial Regex Boundary { get; }

    [GeneratedRegex(@"^(?:COMMIT|END|XA COMMIT)\b", Options)]
    private static partial Regex Commit { get; }

    [GeneratedRegex(
        @"^(?:WITH\b.*[()] ?)?(?:UPDATE|DELETE|MERGE)\b|^(?:CALL|DO)\b|\b(?:FOR|DO|KEY) (?:UPDATE|SHARE)\b(?!.*(?:SKIP LOCKED|NOWAIT))",
        Options)]
    private static partial Regex RowLock { get; }

    [GeneratedRegex(@"\bSELECT\b|^(?:CALL|DO|MERGE)\b", Options)]
    private static partial Regex Reading { get; }

    [GeneratedRegex(@"\b(?:(?<take>pg_(?:try_)?advisory_lock|GET_LOCK)|pg_advisory_unlock|RELEASE_(?:ALL_)?LOCK)", Options)]
    private static partial Regex SessionLock { get; }
}
