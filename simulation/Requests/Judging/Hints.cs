using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>
/// Every guess from a name. A hint can only lower an error to a warning that quotes it. Names match in any style, so <c>AuditLog</c> is
/// <c>audit_log</c>.
/// </summary>
internal static partial class Hints
{
    [GeneratedRegex(@"\p{Lu}+(?!\p{Ll})|\p{Lu}?[\p{Ll}\p{Lo}]+|\d+")]
    private static partial Regex Word { get; }

    [GeneratedRegex(@"\b(?:LOG|ATTEMPT|AUDIT|AUDITLOG|TRACE|TELEMETRY|CACHE|HEARTBEAT|ERROR|FAILURE)S?"
        + @"(?: (?:ENTRY|ENTRIES|(?:EVENT|RECORD|TRAIL|ITEM|LINE)S?))?$|^(?:AUDIT|HANGFIRE|QUARTZ|QRTZ)\b|^DATA PROTECTION KEYS$")]
    private static partial Regex LogTable { get; }

    [GeneratedRegex(@"\b(?:ATTEMPTS?|RETRY|RETRIES|TRIES|ERRORS?|EXCEPTION|RECEIVE|DELIVERY|REDELIVERED)(?: COUNT| MESSAGE)?$")]
    private static partial Regex AttemptColumn { get; }

    [GeneratedRegex(@"\b(?:VERSION|ROWVERSION|REVISION|E ?TAG|CONCURRENCY \w+)$")]
    private static partial Regex VersionColumn { get; }

    [GeneratedRegex(@"\b(?:TOKEN|INTROSPECT|SEARCH|QUERY|LOOKUP|VALIDATE|GRAPHQL|TRACES|METRICS|LOGS)$")]
    private static partial Regex LookupPath { get; }

    [GeneratedRegex(@"""query""\s*:\s*""(?:\s|\\[nrt])*mutation\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Mutation { get; }

    [GeneratedRegex(@"\b(?:TRACE|CORRELATION|REQUEST|OPERATION) ID$")]
    private static partial Regex TraceMember { get; }

    /// <summary>Returns the hints about the new values in an answer.</summary>
    public static Hint[] ForMembers(IEnumerable<string> paths) =>
    [
        .. from path in paths
           where TraceMember.IsMatch(WordsOf(path)) || VersionColumn.IsMatch(WordsOf(path))
           select new Hint(path, Cell: null, $"{path} grants nothing"),
    ];

    /// <summary>Returns the hints about the changes of a trial and its references.</summary>
    public static Hint[] For(Evidence evidence)
    {
        Effect all = evidence.Expected.Known.Plus(evidence.Committed);
        Hint[] rows = [.. ForTables(evidence, all), .. ForCells(evidence, all)];

        // If a request changes nothing else, these changes are its purpose.
        bool isPurpose = evidence.Once.WithoutTimestamps().HasOnly(part => rows.Any(hint => Covers(hint, part)));
        return [.. isPurpose ? [] : rows, .. ForCalls(all)];
    }

    /// <summary>Returns the hint about the exception of a retry, if any.</summary>
    public static Hint[] ForRetry(Evidence evidence) =>
    [
        .. (evidence.Trial.Second?.Errors ?? []).SelectMany(static error => error.Types)
            .Where(static type => type.Contains("BrokenCircuit", StringComparison.Ordinal))
            .Take(1)
            .Select(static type => new Hint(type, Cell: null, $"{type} comes from a circuit breaker that closes later")),
    ];

    public static Hint ForLog(string table) => new(table, Cell: null, $"{table} only records attempts") { IsTable = true };

    private static bool Covers(Hint hint, EffectPart part) =>
        hint.Subject == part.Subject && (hint.Cell is null || (part.IsUpdate && part.Cells[0].Name == hint.Cell));

    // A log may have more rows than it should. But it has no sums, and a missing amount matters whatever its table is called.
    private static IEnumerable<Hint> ForTables(Evidence evidence, Effect all) =>
        from table in all.Tables
        where LogTable.IsMatch(WordsOf(table))
        where !all.Has(part => part.Subject == table && part.Growth is not null)
        where !evidence.Once.Beyond(evidence.Committed).Has(part => part.Subject == table && Bookkeeping.HasAmount(evidence.Expected, part))
        select ForLog(table);

    // A fault adds attempts, but an overlap must not lose one.
    private static IEnumerable<Hint> ForCells(Evidence evidence, Effect all) =>
        from cell in all.Rows.Parts.SelectMany(static part => part.Cells, static (part, cell) => (part.Subject, cell.Name)).Distinct()
        let words = WordsOf(cell.Name)
        where VersionColumn.IsMatch(words) || (evidence.Overlap is null && AttemptColumn.IsMatch(words))
        select new Hint(cell.Subject, cell.Name, $"{cell.Subject}.{cell.Name} only describes writes or attempts");

    private static IEnumerable<Hint> ForCalls(Effect all) =>
        from part in all.Parts
        where part.Call?.Protocol.Role == ServerRole.Service
        group part.Call!.Body ?? string.Empty by part.Subject into bodies
        where LookupPath.IsMatch(WordsOf(bodies.Key)) && !bodies.Any(Mutation.IsMatch)
        select new Hint(bodies.Key, Cell: null, $"{bodies.Key} changes nothing");

    private static string WordsOf(string name) => string.Join(' ', Word.Matches(name).Select(static word => word.Value)).ToUpperInvariant();
}
