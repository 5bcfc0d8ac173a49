using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>Recognizes changes that may only describe the attempts of a request, by their structure and not by their names.</summary>
internal static class Bookkeeping
{
    public const string WriteCounter = "the number that differs only counts writes or attempts";
    public const string OptionalTimestamp = "no decision depends on the missing timestamp";
    public const string LaterCleanup = "a later request deletes the expired rows";

    /// <summary>Whether all parts delete rows by their age, beside the real effect. The next such statement catches up.</summary>
    public static bool IsCleanup(Expectation expected, Effect missing) =>
        expected.Once.Without(missing).HasData
        && missing.HasOnly(part => part.IsDeletion
            && part.Row!.Columns.Any(column => Values.TimeOf(column.Old) is not null
                && expected.Alone.Calls.Any(call => TableNames.IsWritten(part.Subject, call) && TableNames.IsLimited(column.Name, call))));

    /// <summary>Whether all parts are timestamps beside the real effect, in columns that no condition of the request tests.</summary>
    public static bool OnlyStamps(Expectation expected, Effect difference) =>
        (expected.Once.HasData || expected.Answers.IssuesValue)
        && difference.HasOnly(part => part.IsTimestamp && !expected.Alone.Calls.Any(call => TableNames.IsTested(part.Cells[0].Name, call)));

    /// <summary>Whether all parts are new rows of tables that accompany the real effect, only grow, and are never used.</summary>
    public static bool MayBeLog(Expectation expected, Effect difference) =>
        difference.HasOnly(static part => part.IsInsertion)
        && (expected.IsQuery || expected.Once.IsEmpty || expected.Once.Where(part => !difference.At(part).Any()).HasData)
        && difference.Tables.All(table => IsWrittenByRefusals(expected, table) || IsUnused(expected, table));

    /// <summary>Whether all parts are numbers that usually grow by one beside other changes of their row, as a version does.</summary>
    public static bool CountsWrites(Expectation expected, Effect difference) =>
        difference.WithoutTimestamps().HasOnly(part => expected.Once.At(part).Any(usual =>
            usual.Growth == 1
            && expected.Once.Has(other => ReferenceEquals(other.Row, usual.Row) && !other.IsTimestamp && !difference.At(other).Any())));

    /// <summary>Whether a column has a number that is neither generated nor the key of a changed row.</summary>
    public static bool HasAmount(Expectation expected, EffectPart part) => part.Cells.Any(cell =>
        cell is { Column: not null, IsKey: false, Mask: Mask.None }
        && Values.NumberOf(cell.New) is not (null or 0)
        && !expected.Alone.Rows.Any(row => row.Table != part.Subject && row.Key == cell.New));

    private static bool IsWrittenByRefusals(Expectation expected, string table) => expected.Orders.Any(order =>
        !expected.AcceptsSecond(order)
        && expected.Reader.Read(order.Second!).Beyond(expected.Reader.Read(order.First)).Has(part => part.Subject == table));

    private static bool IsUnused(Expectation expected, string table)
    {
        // A schema may lack its foreign keys, and a new row then shows the reference.
        var keys = expected.Alone.Rows.Where(row => row.Table == table).Select(static row => (string?)row.Key).ToHashSet();
        bool isReferenced = expected.Once.Has(part => part.Subject != table
            && part.Cells.Any(cell => cell is { IsKey: false, Mask: not Mask.None } && keys.Contains(cell.New)));
        bool isReturned = keys.Any(key => expected.Answers.Issues(key) && expected.Alone.Rows.Count(row => row.Key == key) == 1);
        return !isReferenced
            && !isReturned
            && !expected.Alone.Calls.Any(call => !call.Writes && TableNames.IsRead(table, call))
            && !expected.Known.Has(part =>
                part.Subject == table && (!part.IsInsertion || part.Row!.IsReferenced || HasAmount(expected, part)));
    }
}
