using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>The query by which a request checks that a row does not exist yet. It shows the index that would refuse a duplicate.</summary>
/// <param name="Key">The table with the compared columns, such as <c>users (tenant, email)</c>.</param>
/// <param name="Repair">How the database can make that check.</param>
internal sealed record RowLookup(string Key, string Repair)
{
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
            select new RowLookup(key, RepairOf(key, condition, byUse[false]));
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
        string? fewer = columns is [_] ? null : ", or on those of these columns that the request compares";
        return columns is [] || !AreUnique(rows, columns) ? null
            : new RowLookup(key, $"Add a unique index on {key}{fewer}, and handle its violation.");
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

    private static string RepairOf(string key, string condition, IEnumerable<string> otherColumns)
    {
        if (TestsRange(condition))
        {
            return $"The lookup in {key} tests a range, which no unique index can do. Look up and insert in one serializable transaction.";
        }

        var reader = new SqlReader(condition);
        if (reader.Mentions("OR"))
        {
            return $"Add a unique index for each alternative of the lookup in {key}, and handle its violation.";
        }

        string[] filter = [.. otherColumns.Where(reader.Mentions)];
        string? filtered = filter is [] ? null : $", filtered by the lookup's condition on {string.Join(" and ", filter)}";
        return $"Add a unique index on {key}{filtered}, and handle its violation.";
    }
}
