using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Targets;

/// <summary>A successful request of a passing test.</summary>
internal sealed record RequestTarget(ObservedTest Test, ObservedRequest Request)
{
    /// <summary>Whether a generated file sends it only in order to reach another route.</summary>
    public bool IsPreparation => Test.IsGenerated && Test.Subject != Request.Route;

    /// <summary>How many columns it has changed. That is known only for the requests of <c>.http</c> files.</summary>
    public int ChangedColumns => Test.ChangedColumns.ElementAtOrDefault(Request.Number);

    /// <summary>See <see cref="ObservedTest.FirstPasses"/>; null if it has had none.</summary>
    public ScreenReport? FirstPass =>
        Test.FirstPasses.Where(one => Request.IsHttp && one.Number == Request.Number).Select(static one => one.Report).FirstOrDefault();

    /// <summary>Whether it may write. Its executions decide whether it does.</summary>
    public bool Writes { get; } = Request.Calls.Any(static call => call.Writes);

    public HashSet<string> Tables { get; } = TablesOf(Request.Calls);

    public HashSet<string> WrittenTables { get; } =
        new(WithoutAssistingKeys(Request.Calls).SelectMany(TableNames.WrittenBy), StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether it writes through a function, whose tables no statement names.</summary>
    public bool WritesUnknownTables => WrittenTables.Count == 0 && Request.Calls.Any(static call => call.Writes && call.Protocol.IsSql);

    /// <summary>Its distinct calls. One that a loop repeats counts twice, because a fault can occur between the two.</summary>
    public (string Call, bool IsRepeated)[] Shape { get; } =
        [.. Request.Calls.GroupBy(OutlineOf).SelectMany(static same => same.Take(2).Select((_, index) => (same.Key, index > 0)))];

    /// <summary>Returns the plan that finds it again in a new run of its test.</summary>
    public RequestPlan ToPlan() => new()
    {
        Target = Request.Number,
        IsDirect = Request.IsDirect,
        IsHandler = Request.IsHandler,
        SeesHandlers = !Request.IsHttp,
        Route = Request.Route,
        HasIdempotencyKey = Request.Message?.Headers.Any(HttpConversation.IsIdempotencyKey) == true,
        State = Request.IsStart ? new(StateKind.BeforeStart) { Call = Seeding.FirstWriteOf(Request.Calls)?.Name } : null,
    };

    public RequestMessage ToPartner() => Request.Message! with
    {
        Route = Request.Route,
        Origin = new([.. Test.Predecessors, Test.Name], Request.Number),
    };

    /// <summary>Alone, a test may lack data, or send a further request first, so that the number means another request.</summary>
    public bool IsRepeatedBy(RequestOutcome outcome) =>
        outcome.Status == Request.Status
        && (!Request.IsHandler || HasSameWrites(outcome.Calls))
        && (Test.Predecessors is [] || SharesTablesWith(outcome));

    public bool SharesTablesWith(RequestOutcome outcome) =>
        Tables.Count == 0 || (WrittenTables.Count > 0 ? WrittenTables : Tables).Overlaps(TablesOf(outcome.Calls));

    /// <summary>Whether another execution has left out one of its writes.</summary>
    public bool LacksWrites(IEnumerable<ObservedCall> calls) => WritesOf(Request.Calls).Except(WritesOf(calls)).Any();

    // Filters and lists of values vary with the input, but do not change what a fault can do. The assignments of an update do.
    // The same writes without a transaction can be left half done, so they need a search of their own.
    private static string OutlineOf(ObservedCall call) => (call is { Writes: true, IsInTransaction: true } ? "in a transaction: " : null)
        + string.Join(';', call.Statements.Select(static sql => sql.Facts.Outline).Distinct());

    // A rate limit or a session would give all routes a key in common, and so hide which of them share a table.
    private static IEnumerable<ObservedCall> WithoutAssistingKeys(IReadOnlyList<ObservedCall> calls) =>
        calls.Any(static call => call.Protocol.Role == ServerRole.Database)
            ? calls.Where(static call => call.Protocol.Role != ServerRole.Cache)
            : calls;

    private static HashSet<string> TablesOf(IEnumerable<ObservedCall> calls) =>
        new(calls.SelectMany(static call => TableNames.ReadBy(call).Concat(TableNames.WrittenBy(call))), StringComparer.OrdinalIgnoreCase);

    private static IEnumerable<string> WritesOf(IEnumerable<ObservedCall> calls) =>
        calls.Where(TableNames.WritesTable).SelectMany(TableNames.WrittenBy).GroupBy(static table => table)
            .SelectMany(static same => same.Select(static (table, index) => $"{index} {table}"));

    // A copy that lacks the current user, for example, writes NULL where the original has written a name.
    private static int NullsIn(IEnumerable<ObservedCall> calls) => calls
        .Where(static call => TableNames.WrittenBy(call).Any())
        .Sum(static call => call.NullParameters + call.Statements.Sum(static sql => SqlText.CountNulls(sql.Text)));

    // A new scope lacks what the test has put into its own: tracked entities, the user, or a transaction.
    private bool HasSameWrites(IEnumerable<ObservedCall> calls)
    {
        ObservedCall[] copy = [.. calls.Where(static call => call.Owner == CallOwners.Request)];
        return !LacksWrites(copy) && NullsIn(copy) <= NullsIn(Request.Calls)
            && copy.Count(static call => call.IsInTransaction) >= Request.Calls.Count(static call => call.IsInTransaction);
    }
}
