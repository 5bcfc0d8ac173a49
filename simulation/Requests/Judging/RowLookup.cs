using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>The query by which a request checks that a row does not exist yet. It shows the index that would refuse a duplicate.</summary>
/// <param name="Key">The table with the compared columns, such as <c>users (tenant, email)</c>.</param>
/// <param name="Repair">How the database can make that check.</param>
internal sealed record RowLookup(string Key, string Repair)
{
    /// <summary>Returns the first lookup that precedes the insertion of a row; null if there is none.</summary>
    public static RowLookup? Before(EffectPart row, IEnumerable<ObservedCall> calls)
    {
        // In a join, a compared column may belong to the other table.
        IEnumerable<RowLookup> lookups =
            from call in calls.TakeWhile(call => !row.MayBeMadeBy(call))
            where TableNames.ReadBy(call).Distinct().Count() == 1 && row.Row!.IsReadBy(call)
            let columns = row.Row!.Columns.Where(static column => !column.IsSerial).Select(static column => column.Name)
            let byUse = columns.ToLookup(column => TableNames.IsCompared(column, call))
            let condition = ConditionOf(call)
            let inRange = byUse[false].Where(column => TestsRange(condition) && new SqlReader(condition).Mentions(column))
            let compared = byUse[true].Any() ? byUse[true] : inRange
            where compared.Any()
            let key = $"{row.Subject} ({string.Join(", ", compared)})"
            select new RowLookup(key, RepairOf(key, condition, byUse[false]));
        return lookups.FirstOrDefault();
    }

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
