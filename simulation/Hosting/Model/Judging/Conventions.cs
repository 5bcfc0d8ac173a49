using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>What the names and values in a schema usually mean. Names match in any style, so <c>AuditLog</c> is <c>audit_log</c>.</summary>
internal static partial class Conventions
{
    public const string AnyValue = "*";

    /// <summary>Whether a table records what was tried, or can be rebuilt.</summary>
    public static bool IsLog(string table) => LogTable.IsMatch(WordsOf(table));

    /// <summary>Whether a column describes the attempts to do something, and not the result.</summary>
    public static bool IsBookkeeping(string column) => BookkeepingColumn.IsMatch(WordsOf(column));

    public static bool IsVersion(string column) => VersionColumn.IsMatch(WordsOf(column));

    /// <summary>Whether the numbers in a column are names, so that their difference means nothing.</summary>
    public static bool IsCode(string column) => CodeColumn.IsMatch(WordsOf(column));

    public static bool IsAmount(string column) => AmountColumn.IsMatch(WordsOf(column));

    public static bool IsState(string column) => StateColumn.IsMatch(WordsOf(column));

    public static bool MeansFailure(string? value) => Failure.IsMatch(WordsOf(value ?? string.Empty));

    public static bool IsTime(string column, string? value) =>
        value is not null && (Time.IsMatch(value) || (Ticks.IsMatch(value) && TimeColumn.IsMatch(WordsOf(column))));

    /// <summary>Replaces times, GUIDs and random tokens, also within a document.</summary>
    public static string Mask(string value) => Generated.Replace(value, AnyValue);

    /// <summary>Whether a route or a statement has the name of a table, in the singular or the plural.</summary>
    public static bool Mentions(string text, string table) =>
        StemsOf(text).Contains(StemsOf(table.Split('.')[^1]), StringComparison.Ordinal);

    private static string StemsOf(string text) => $" {Ending.Replace(WordsOf(text), string.Empty)} ";

    private static string WordsOf(string name) => string.Join(' ', Word.Matches(name).Select(static word => word.Value)).ToUpperInvariant();

    [GeneratedRegex(@"\p{Lu}+(?!\p{Ll})|\p{Lu}?[\p{Ll}\p{Lo}]+|\d+")]
    private static partial Regex Word { get; }

    [GeneratedRegex(@"\B(?:IES|ES|S|E|Y)\b")]
    private static partial Regex Ending { get; }

    [GeneratedRegex(@"\b(?:LOG|ATTEMPT|AUDIT|AUDITLOG|TRACE|TELEMETRY|CACHE|HEARTBEAT|ERROR|FAILURE)S?"
        + @"(?: (?:ENTRY|ENTRIES|(?:EVENT|RECORD|TRAIL|ITEM|LINE)S?))?$|^(?:AUDIT|HANGFIRE|QUARTZ|QRTZ)\b|^DATA PROTECTION KEYS$")]
    private static partial Regex LogTable { get; }

    [GeneratedRegex(@"^(?!.*(?:LEFT|REMAINING|MAX)).*\b(?:ATTEMPTS?|RETRY|RETRIES|TRIES|ERRORS?|EXCEPTION|LEASED?|ELAPSED|HEARTBEAT"
        + @"|(?:RECEIVE|DELIVERY) COUNT|REDELIVERED"
        + @"|(?:TRACE|CORRELATION) ID|(?:UPDATED|MODIFIED)(?: AT| ON| DATE)?(?: UTC)?$|LAST (?:SEEN|USED|ACCESSED))\b")]
    private static partial Regex BookkeepingColumn { get; }

    [GeneratedRegex(@"\b(?:VERSION|ROWVERSION|REVISION|E ?TAG|CONCURRENCY \w+)$")]
    private static partial Regex VersionColumn { get; }

    [GeneratedRegex(@"^(?:IS|HAS) |\b(?:ID|BY|STATUS|STATE|TYPE|KIND|CODE|ROLE)$")]
    private static partial Regex CodeColumn { get; }

    [GeneratedRegex(@"\b(?:AMOUNT|TOTAL|PRICE|QUANTITY|QTY|BALANCE|POINTS|CENTS|DELTA)\b")]
    private static partial Regex AmountColumn { get; }

    [GeneratedRegex(@"\b(?:STATUS|STATE|OUTCOME|RESULT)\b")]
    private static partial Regex StateColumn { get; }

    [GeneratedRegex(@"\b(?:FAILED|FAILURE|ERROR|CANCELL?ED|ABORTED|REJECTED|DECLINED|COMPENSATED)\b")]
    private static partial Regex Failure { get; }

    [GeneratedRegex(@"\b(?:AT|ON|UTC|TIME|TIMESTAMP|DATE|TICKS|UNTIL|CREATED|EXPIRES)\b")]
    private static partial Regex TimeColumn { get; }

    [GeneratedRegex(@"^\d{10,}(?:\.\d+)?$")]
    private static partial Regex Ticks { get; }

    [GeneratedRegex(@"^\d{4}-\d\d-\d\d[T ]\d\d:[\d:.+Z-]+$")]
    private static partial Regex Time { get; }

    [GeneratedRegex(@"\d{4}-\d\d-\d\d[T ]\d\d:[\d:.+Z-]+|[\da-fA-F]{8}-[\da-fA-F-]{27}|^(?=.*\d)(?=.*[A-Za-z])[\w+/=$.\\'-]{24,}$")]
    private static partial Regex Generated { get; }
}
