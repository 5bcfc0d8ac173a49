using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Rows;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>What a request does without faults: alone, and in sequence with a partner or a second copy.</summary>
internal sealed class Expectation
{
    private readonly RequestOutcome[] _all;

    /// <param name="route">The route.</param>
    /// <param name="references">At least one execution of the request alone, and those with one partner at most.</param>
    /// <param name="partner">That partner.</param>
    /// <param name="acceptedTables">The tables that are not compared, with or without their schema.</param>
    public Expectation(string route, TrialResult[] references, int? partner, IEnumerable<string> acceptedTables)
    {
        RequestOutcome[] alone = [.. references.Where(static one => one.Trial.Partner is null).Select(static one => one.First)];
        (Route, Alone) = (route, alone[0]);
        Orders = Array.FindAll(references, one => one.Trial.Partner == partner && one.Second is not null);
        _all = [.. references.SelectMany(OutcomesOf)];
        Repeats = Array.TrueForAll(alone, one => one.Status == Alone.Status);

        // A log that the route names is the purpose of the request.
        var accepted = acceptedTables.ToHashSet(StringComparer.OrdinalIgnoreCase);
        Reader = new EffectReader(alone, partner is null ? [] : [.. Orders.Select(static order => order.Second!)], table =>
            !accepted.Overlaps([table, table.Split('.')[^1]]) && (!Conventions.IsLog(table) || Conventions.Mentions(route, table)));
        Once = Reader.Read(Alone);
    }

    public string Route { get; }

    public RequestOutcome Alone { get; }

    public Effect Once { get; }

    /// <summary>The sequences of two requests.</summary>
    public TrialResult[] Orders { get; }

    public EffectReader Reader { get; }

    /// <summary>False if the answer depends on state that is not restored.</summary>
    public bool Repeats { get; }

    public bool IsQuery => Route.Split(' ')[0] is "GET" or "HEAD";

    public static RequestOutcome[] OutcomesOf(TrialResult trial) => trial.Second is { } second ? [trial.First, second] : [trial.First];

    public bool CanCompare(TrialResult trial) =>
        Repeats && !_all.Concat(OutcomesOf(trial)).Any(static one => one.Rows.Any(static row => row.Kind == RowChangeKind.Unknown));

    /// <summary>Whether something also happens without a fault.</summary>
    public bool Includes(Predicate<RequestOutcome> condition) => Array.Exists(_all, condition);

    /// <summary>Names the tables of a verdict, and makes it a warning if the difference may be harmless or temporary.</summary>
    /// <param name="verdict">The verdict.</param>
    /// <param name="difference">What is wrong.</param>
    /// <param name="fitsLog">Whether a table of attempts could differ in this way.</param>
    public RequestVerdict Weigh(RequestVerdict verdict, Effect difference, bool fitsLog)
    {
        string[] tables = difference.Tables;
        verdict = verdict with { Tables = tables };
        if (fitsLog && tables is [_, ..] && difference.Parts.TrueForAll(static part => part.IsInsertion) && tables.All(MayBeLog))
        {
            string names = string.Join(", ", tables);
            return verdict with { IsError = false, Cause = $"table {names}", Doubt = $"{names} only records attempts" };
        }

        return verdict.IsError && IsQuery ? verdict with { IsError = false, Doubt = "the changes of this query are optional" } : verdict;
    }

    /// <summary>Whether only background work makes these changes, so that their number may depend on the time that has passed.</summary>
    public bool IsBackground(Effect effect) => effect.Parts.DistinctBy(static part => part.Row?.Table ?? part.Place).All(part =>
    {
        ObservedCall[] writers = [.. Alone.Calls.Where(call =>
            part.Row is { } row ? call.Writes && Conventions.Mentions(call.Name, row.Table) : call.Effect == part.Place)];
        return writers is [_, ..] && Array.TrueForAll(writers, static call => call.Owner == CallOwners.Background);
    });

    // Such a table accompanies the real effect. It only grows, has no amounts, and nothing reads it or refers to it.
    private bool MayBeLog(string table) =>
        !Conventions.Mentions(Route, table)
        && (IsQuery || Once.IsEmpty || Once.Parts.Exists(part => part.Row?.Table != table))
        && !Alone.Calls.Any(call => !call.Writes && Conventions.Mentions(call.Name, table))
        && _all.SelectMany(static outcome => outcome.Rows).All(row => row.Table == table
            ? row is { Kind: RowChangeKind.Inserted, IsReferenced: false } && !row.Columns.Any(static one => Conventions.IsAmount(one.Name))
            : !row.Columns.Any(column => Conventions.Mentions(column.Name, table)));
}
