using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Requests.Calls;

/// <summary>Finds the tables and columns that statements and baselines name. The meaning of a name plays no part.</summary>
internal static partial class TableNames
{
    private const string Identifier = """(?:"(?<name>[^"]+)"|`(?<name>[^`]+)`|\[(?<name>[^\]]+)\]|(?<name>\w+))""";
    private const string Table = @"\s+(?:ONLY\s+)?(?:" + Identifier + @"\.)*" + Identifier;
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    [GeneratedRegex(@"\b(?:FROM|JOIN)" + Table, Options)]
    private static partial Regex Source { get; }

    [GeneratedRegex(@"\b(?:INTO|(?<!(?:DO|FOR|KEY) )UPDATE(?: OR \w+)?|DELETE FROM|COPY)" + Table, Options)]
    private static partial Regex Target { get; }

    [GeneratedRegex(@"\b(?:(?<!(?:DO|FOR|KEY) )UPDATE(?: OR \w+)?|DELETE FROM)" + Table, Options)]
    private static partial Regex ModifiedTable { get; }

    [GeneratedRegex(@"\b(?:INTO|COPY)" + Table, Options)]
    private static partial Regex FilledTable { get; }

    [GeneratedRegex(Identifier + @"\s+IS\s+(?:NOT\s+)?NULL", Options)]
    private static partial Regex NullTest { get; }

    [GeneratedRegex(Identifier + @"\s*<(?!>)", Options)]
    private static partial Regex UpperLimit { get; }

    [GeneratedRegex(@"(?<=\bWHERE\b.*)" + Identifier + @"\)?\s*=\s*(?:\w*\()?\?", Options)]
    private static partial Regex Equality { get; }

    [GeneratedRegex(@"^\s*(?:CREATE|ALTER|DROP|DO)\b|\bFROM\s+(?:information_schema\.|pg_|sqlite_master\b)", Options)]
    private static partial Regex Schema { get; }

    /// <summary>Whether a call changes the schema, or reads the catalog.</summary>
    public static bool ConcernsSchema(ObservedCall call) => call.Statements.Any(Schema.IsMatch);

    /// <summary>Collections and the patterns of keys count as tables.</summary>
    public static IEnumerable<string> ReadBy(ObservedCall call) =>
        Find(Source, call).Concat(Accessed(call, static kind => kind == DataAccessKind.Read));

    /// <summary>Triggers, functions and scripts may write further tables.</summary>
    public static IEnumerable<string> WrittenBy(ObservedCall call) =>
        Find(Target, call).Concat(Accessed(call, static kind => kind != DataAccessKind.Read));

    /// <summary>Returns the tables that statements write, with their schemas if they name any.</summary>
    public static IEnumerable<string> FullNamesWrittenBy(ObservedCall call) => FindFullNames(Target, call);

    /// <summary>Like <see cref="FullNamesWrittenBy"/>, but only for insertions.</summary>
    public static IEnumerable<string> FullNamesFilledBy(ObservedCall call) => FindFullNames(FilledTable, call);

    /// <summary>Unlike <see cref="Matches"/>, it tells <c>jobs.state</c> from the table <c>state</c> of the default schema.</summary>
    public static bool IsFullNameOf(string name, string table) =>
        Matches(name, table) && (table.Contains('.') || name.Split('.') is [_] or ["public" or "main", _]);

    /// <summary>Whether a call writes a known table or collection, and not just a key, which may be a lock or a cached value.</summary>
    public static bool WritesTable(ObservedCall call) => call.Protocol.Role != ServerRole.Cache && WrittenBy(call).Any();

    /// <summary>Like <see cref="WritesTable"/>, for reads.</summary>
    public static bool ReadsTable(ObservedCall call) => call.Protocol.Role != ServerRole.Cache && ReadBy(call).Any();

    public static bool IsRead(string table, ObservedCall call) => ReadBy(call).Any(name => Matches(name, table));

    public static bool IsWritten(string table, ObservedCall call) => WrittenBy(call).Any(name => Matches(name, table));

    /// <summary>Whether a statement updates or deletes rows of a table.</summary>
    public static bool IsModified(string table, ObservedCall call) => Find(ModifiedTable, call)
        .Concat(Accessed(call, static kind => kind is not (DataAccessKind.Read or DataAccessKind.Append)))
        .Any(name => Matches(name, table));

    /// <summary>Whether a statement asks if a column is null.</summary>
    public static bool IsTested(string column, ObservedCall call) => Find(NullTest, call).Any(name => Matches(name, column));

    /// <summary>Whether a condition asks if a column has a given value, as <c>WHERE code = ?</c> does.</summary>
    public static bool IsCompared(string column, ObservedCall call) =>
        Find(Equality, call).Concat(call.Accesses.SelectMany(static access => access.Filter)).Any(name => Matches(name, column));

    /// <summary>Whether a statement asks if a column is below a value.</summary>
    public static bool IsLimited(string column, ObservedCall call) => Find(UpperLimit, call).Any(name => Matches(name, column));

    /// <summary>Compares in any case, and with the schemas only if both names have one.</summary>
    public static bool Matches(string name, string table)
    {
        IEnumerable<string> parts = Enumerable.Reverse(name.Split('.')).Select(static part => part.Trim('"', '`'));
        return parts.Zip(Enumerable.Reverse(table.Split('.')), StringComparer.OrdinalIgnoreCase.Equals).All(static isEqual => isEqual);
    }

    private static IEnumerable<string> Accessed(ObservedCall call, Predicate<DataAccessKind> matches) =>
        call.Accesses.Where(access => matches(access.Kind)).Select(static access => access.Name).Distinct();

    private static IEnumerable<string> FindFullNames(Regex clause, ObservedCall call) =>
        from statement in call.Statements
        from match in clause.Matches(statement)
        select string.Join('.', match.Groups["name"].Captures.Select(static part => part.Value));

    private static IEnumerable<string> Find(Regex clause, ObservedCall call) =>
        call.Statements.SelectMany(statement => clause.Matches(statement)).Select(static match => match.Groups["name"].Value);
}
