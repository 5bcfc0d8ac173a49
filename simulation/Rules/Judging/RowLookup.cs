using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Judging;

/// <summary>The query by which a request checks that a row does not exist yet. It shows the index that would refuse a duplicate.</summary>
/// <param name="Key">The table with the compared columns, such as <c>users (tenant, email)</c>.</param>
/// <param name="Repair">How the database can make that check.</param>
internal sealed record RowLookup(string Key, string Repair)
{
    private const string Serialize = "Look up and insert in one serializable transaction.";

    /// <summary>Returns the first lookup that precedes the insertion of rows, and tells them apart; null if there is none.</summary>
    /// <param name="rows">What a sequence of the requests inserts into one table.</param>
    /// <param name="calls">The calls of one request.</param>
    public static RowLookup? Before(EffectPart[] rows, IEnumerable<ObservedCall> calls)
    {
        EffectPart row = rows[0];

        // In a join, a compared column may belong to the other table.
        IEnumerable<RowLookup> lookups =
            from call in calls.TakeWhile(call => !row.MayBeMadeBy(call))
            where TableNames.ReadBy(call).Distinct().Count() == 1 && row.Row!.IsReadBy(call)
            let columns = row.Row!.Columns.Where(static column => !column.IsSerial).Select(static column => column.Name)
            let byUse = columns.ToLookup(column => TableNames.IsCompared(column, call))
            let condition = ConditionOf(call)
            let inRange = byUse[false].Where(column => TestsRange(condition) && new SqlReader(condition).Mentions(column))
            let compared = byUse[true].Any() ? byUse[true] : inRange
            where compared.Any() && AreUnique(rows, compared)
            let key = $"{row.Subject} ({string.Join(", ", compared)})"
            select new RowLookup(key, RepairOf(key, call, byUse[false]));
        return lookups.FirstOrDefault();
    }

    /// <summary>Without such a query, the request has compared loaded rows. The values then show which columns may be the key.</summary>
    public static RowLookup? InMemory(EffectPart[] rows, IEnumerable<ObservedCall> calls)
    {
        if (rows[0].Row!.Life is not null || !calls.TakeWhile(call => !rows[0].MayBeMadeBy(call)).Any(rows[0].Row!.IsReadBy))
        {
            return null;
        }

        // No lookup asks for a value that is generated with the row. A reference to an existing row may only look generated.
        string[] columns =
        [
            .. from cell in rows[0].Cells
               where cell is { Column.IsSerial: false, New: not null } && (cell.Mask == Mask.None || cell.IsKey)
               orderby !cell.IsKey
               select cell.Name,
        ];
        string key = $"{rows[0].Subject} ({string.Join(", ", columns)})";

        // The values do not show which columns are compared, or how. An index on all of them would let other duplicates pass.
        return columns is [] || !AreUnique(rows, columns) ? null
            : new RowLookup(key, $"The request checks loaded rows of {rows[0].Subject} in its own code. {Serialize}");
    }

    // An index that refuses the rows of a sequence would be wrong.
    private static bool AreUnique(EffectPart[] rows, IEnumerable<string> columns) => rows.Length == rows
        .DistinctBy(row => string.Join('\0', row.Row!.Columns.Where(one => columns.Contains(one.Name)).Select(static one => one.New)))
        .Count();

    private static string ConditionOf(ObservedCall call) =>
        string.Join(' ', call.Statements).ToUpperInvariant().Split("WHERE", 2)[^1].Split("ORDER BY")[0];

    // For example, two bookings of a room conflict only if their times intersect.
    private static bool TestsRange(string condition) =>
        condition.Replace("<>", "!=", StringComparison.Ordinal).AsSpan().ContainsAny('<', '>');

    private static string RepairOf(string key, ObservedCall call, IEnumerable<string> otherColumns)
    {
        string condition = ConditionOf(call);
        if (TestsRange(condition))
        {
            return $"The lookup in {key} tests a range, which no unique index can do. {Serialize}";
        }

        var reader = new SqlReader(condition);
        if (reader.Mentions("OR"))
        {
            return RepeatedIn(call) is { } column
                ? $"The lookup in {key} accepts several values of {column}, which no unique index can do. {Serialize}"
                : $"Add a unique index for each alternative of the lookup in {key}, and handle its violation.{CaveatOf(call)}";
        }

        string[] filter = [.. otherColumns.Where(reader.Mentions)];
        string? filtered = filter is [] ? null : $", filtered by the lookup's condition on {string.Join(" and ", filter)}";
        return $"Add a unique index on {key}{filtered}, and handle its violation.{CaveatOf(call)}";
    }

    // For example, a lookup of three neighboring days finds the candidates for an overlap of times.
    private static string? RepeatedIn(ObservedCall call) => call.Statements
        .SelectMany(static sql => sql.Facts.Names).Where(static name => name.Use.HasFlag(SqlUse.EqualToValue))
        .CountBy(static name => name.Name).FirstOrDefault(static column => column.Value > 1).Key;

    // A query that loads a list may be only the first part of the check.
    private static string? CaveatOf(ObservedCall call)
    {
        var reader = new SqlReader(string.Join(' ', call.Statements));
        return call.Statements is [] || reader.Mentions("LIMIT") || reader.Mentions("EXISTS") || reader.Mentions("COUNT") ? null
            : " If the request compares the loaded rows further, use one serializable transaction instead.";
    }
}
