using System.Globalization;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Planning;

// The data of a test is usually far from any boundary, and lives for a second. The executions without faults show where production may
// differ: an amount that the request checks and lowers, a query with a LIMIT, a token with a lifetime. Each such sign gives one state.
/// <summary>Selects the states that are probed for a request.</summary>
/// <param name="expected">The executions of the request and its copy.</param>
/// <param name="second">Those with a fresh copy, or with another request of its route if copies are refused; else null.</param>
/// <param name="report">Receives the gaps.</param>
internal sealed class StateChoice(Expectation expected, Expectation? second, Action<CoverageGap> report)
{
    // Real requests reach the usual quotas of 10, 50 and 100. A number that only grows is given fewer, because most have no limit.
    private const int Repetitions = 128, RepetitionsOfCounter = 12, RepetitionsAfterEdit = 3, RepetitionsOfSum = 1024;

    // Larger sums might overflow in the application, which would look like a limit.
    private const int AmountMax = 2_000_000, AmountsMax = 2;

    // Entity Framework asks for one row in First, and for two in Single.
    private const int SmallestPage = 3;

    private static readonly TimeSpan BeyondDay = TimeSpan.FromHours(25), BeyondMonth = TimeSpan.FromDays(32);
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(1);

    private RequestOutcome Usual => expected.Alone;

    private Expectation Copies => second ?? expected;

    private int? Partner => second?.Orders[0].Trial.Partner;

    private bool HasRival => expected.Plan.RoleOf(Partner) is not (null or PartnerRole.FreshCopy);

    private IEnumerable<ObservedCall> ConditionalWrites => Usual.CallsOf(CallOwners.Request).Where(static call => call.HasImplicitCommit);

    private bool AcceptsCopy => Copies.Orders is [var order, ..] && Copies.AcceptsSecond(order);

    /// <summary>Returns the states whose counts say how often the request is repeated at most, in search of a refusal.</summary>
    /// <param name="request">Null unless it is one of HTTP.</param>
    public IEnumerable<TrialState> Boundaries(RequestMessage? request)
    {
        if (!AcceptsCopy || Usual.LacksGuard)
        {
            return [];
        }

        var state = new TrialState(StateKind.Boundary) { Partner = Partner, Count = Repetitions };
        Effect guarded = expected.Once.Where(IsChecked);
        Effect amounts = guarded.Where(part => Values.NumberOf(part.Cells.ElementAtOrDefault(0)?.Old) is not null && IsDoubled(part));
        (EffectPart Amount, decimal Steps)[] guesses =
            [.. from amount in amounts.Parts from steps in StepsLeft(amount) orderby steps select (amount, steps)];

        // Neither of two checkouts can be repeated, so only an edit of the row can bring the stock down to its last item.
        if (HasRival)
        {
            return [.. from guess in guesses.Take(1) select Edited(state, guess.Amount, guess.Steps - 1) with { Count = 2 }];
        }

        // A count or a sum of the rows that the request inserts may be compared with a quota.
        TrialResult sequence = Copies.Orders[0];
        bool countsRows = (Interference.ReadsOtherData(sequence.First, sequence.Second!) || ConditionalWrites.Any())
            && Copies.Twice.DuplicatesOf(guarded).Has(static part => part.IsInsertion);
        if (!countsRows && amounts.IsEmpty)
        {
            return [];
        }

        int farthest = (int)guesses.LastOrDefault(static guess => guess.Steps < Repetitions).Steps;
        IEnumerable<TrialState> edited =
            from guess in guesses where guess.Steps >= Repetitions select Edited(state, guess.Amount, guess.Steps - RepetitionsAfterEdit);
        TrialState[] scaled = request is null || (farthest > 0 && !edited.Any()) ? [] : [.. Scaled(state, guarded, request)];

        // Neither an edit nor a larger amount may reach the end of a sum that falls, such as that of a ledger.
        decimal ofSum = scaled is [] && amounts.IsEmpty ? StepsOfSum(sequence) + RepetitionsOfCounter : 0;
        if (ofSum > RepetitionsOfSum)
        {
            report(RequestGaps.StateNotReached);
        }

        int count = countsRows ? Math.Max(Repetitions, ofSum > RepetitionsOfSum ? 0 : (int)ofSum) : farthest + RepetitionsOfCounter;
        return [state with { Count = count }, .. scaled, .. edited.Take(1)];
    }

    /// <param name="earlier">The calls of the test's earlier requests.</param>
    public IEnumerable<TrialState> BeyondLimits(IReadOnlyList<ObservedCall> earlier)
    {
        foreach (ObservedCall query in Usual.Calls.Where(static call => call.Protocol.IsSql).DistinctBy(static call => call.Name))
        {
            if (SqlText.LimitOf(query.Text) is not (>= SmallestPage and var limit))
            {
                continue;
            }

            RowChange? row = Usual.Rows.FirstOrDefault(one => IsExisting(one) && TableNames.IsRead(one.Table, query));
            bool takesJobs = query.Owner == CallOwners.Background && AcceptsCopy && !HasRival && Copies.KeepsJobsApart
                && Usual.CallsOf(CallOwners.Request).SelectMany(TableNames.WrittenBy).Any(table => TableNames.IsRead(table, query));
            if (row is not null && CheckLimits.CopiedRows.Allows(limit, report))
            {
                bool isOfRequest = earlier.Any(call => MayHaveInserted(call, row));
                yield return new(StateKind.ManyRows) { Count = limit, Table = row.Table, IsRowOfRequest = isOfRequest };
            }
            else if (row is null && takesJobs && CheckLimits.WaitingJobs.Allows(limit, report))
            {
                yield return new(StateKind.ManyJobs) { Count = limit, Partner = Partner };
            }
        }
    }

    /// <summary>Returns a state beyond each lifetime, the shortest first. The last is beyond a day, and beyond all timers.</summary>
    /// <param name="ofKeys">The times to live of the keys that the request writes.</param>
    /// <param name="ofTimers">The durations of the host's timers.</param>
    public IEnumerable<TrialState> AfterLifetimes(IEnumerable<TimeSpan> ofKeys, IEnumerable<TimeSpan> ofTimers)
    {
        IEnumerable<TimeSpan> ofRows =
            from cell in expected.Once.Rows.Parts.SelectMany(static part => part.Cells)
            let seconds = cell.Mask == Mask.None ? null : Values.SecondsUntil(cell.New, Usual.ClockTicks)
            where seconds > 1 && seconds < (decimal)BeyondMonth.TotalSeconds
            select TimeSpan.FromSeconds((long)seconds!.Value);
        IEnumerable<TimeSpan> ofTokens =
            from token in Usual.Tokens where Usual.Calls.Any(call => call.SentToken == token.Hash) select token.Lifetime;
        TimeSpan longest = ofTimers.Where(static time => time < BeyondMonth).Append(BeyondDay).Max();

        // Rows may have many different deadlines. To limit the number of states, one covers all lifetimes that are less than twice as long.
        return
            from lifetime in ofTokens.Concat(ofKeys).Concat(ofRows).Append(longest).Order()
            where lifetime < BeyondMonth
            group TimeSpan.FromMinutes(Math.Ceiling(lifetime.TotalMinutes)) + Margin by Math.ILogB(lifetime.TotalMinutes + 1) into similar
            select new TrialState(StateKind.Later)
            {
                Time = similar.Max(),
                KeepsRows = expected.Orders.Any(expected.AcceptsSecond),
                HasTraffic = ofTokens.Any() && similar.Max() < longest,
            };
    }

    /// <summary>For a request that uses the local time. Each of these needs a run of its own, which begins on another date.</summary>
    public IEnumerable<TrialState> AcrossClockChanges(TimeSpan settling)
    {
        bool hasWorker = LaterWork.WritesOf(Usual) is not [];

        // A time that is only stored decides nothing.
        if (expected.Once.Has(IsChecked) || hasWorker)
        {
            // A second copy may be refused until some time has passed, and a jump forward then lets it in.
            yield return new TrialState(expected.Twice.Is(expected.Once) ? StateKind.ClocksForward : StateKind.ClocksBack)
            {
                Time = hasWorker ? settling : RequestTrial.HoldTime,
            };
        }
    }

    /// <summary>Returns the trial that reaches a state. For many jobs, it holds the worker at its first call.</summary>
    public RequestTrial TrialOf(TrialState state)
    {
        var probe = new RequestTrial(new UndisturbedTrial()) { State = state, Partner = state.Partner };
        return state.Kind == StateKind.ManyJobs ? probe with { IsBackground = true, Call = Copies.Backlog!.Trial.Call } : probe;
    }

    /// <summary>Whether a request makes calls after a lifetime that no trial has reached, such as the renewal of a token.</summary>
    public bool TakesOtherPath(RequestOutcome later, TrialState state)
    {
        HashSet<string> tried =
        [
            .. expected.Plan.References.Skip(1).SelectMany(static one => one.Outcomes()).SelectMany(static one => one.Calls)
                .Concat(Usual.Calls.Where(static call => call.Effect is null)).Select(static call => call.Name),
        ];
        return state.Time < 2 * BeyondDay && Statuses.IsSuccess(later.Status)
            && later.CallsOf(CallOwners.Request).Any(call => call.Writes && !tried.Contains(call.Name));
    }

    /// <summary>Whether a repetition has changed each table that all references change. A refusal may have any status and answer.</summary>
    public static bool HasUsualWrites(IEnumerable<ObservedCall> repetition, IEnumerable<RequestOutcome> references)
    {
        return !references.Select(static usual => TablesOf(usual.Calls.Where(call => !LaterWork.IsLater(call, usual))))
            .Aggregate(static (common, next) => common.Intersect(next)).Except(TablesOf(repetition)).Any();

        // Keys of a cache may be generated, or be written only now and then.
        static IEnumerable<string> TablesOf(IEnumerable<ObservedCall> calls) =>
            calls.Where(static call => call is { IsError: false, HasNoRows: false }).Where(TableNames.WritesTable)
                .SelectMany(TableNames.WrittenBy);
    }

    /// <summary>Whether a changed row was there before the request, and can be found by its key.</summary>
    public static bool IsExisting(RowChange row) => row is { Kind: RowChangeKind.Updated or RowChangeKind.Deleted, Key: not "" };

    private static bool MayHaveInserted(ObservedCall call, RowChange row) =>
        TableNames.IsWritten(row.Table, call) && !TableNames.IsModified(row.Table, call)
        && row.Columns.Concat(row.Unchanged).Any(column => call.Text.Contains($"'{column.Old}'", StringComparison.Ordinal));

    /// <summary>Returns how many requests take an amount to zero, or up to each larger number of its row, such as a capacity.</summary>
    private static IEnumerable<decimal> StepsLeft(EffectPart amount)
    {
        (decimal value, decimal growth) = (Values.NumberOf(amount.Cells[0].Old)!.Value, amount.Growth!.Value);
        if (growth < 0)
        {
            return value > 0 ? [Math.Floor(value / -growth)] : [];
        }

        return amount.Row!.Unchanged.Where(column => !column.IsKey && column.Name != amount.Row.KeyName)
            .Select(static column => Values.NumberOf(column.Old)).Where(limit => limit >= value + (2 * growth))
            .Select(limit => Math.Floor((limit!.Value - value) / growth));
    }

    private static decimal StepsOfSum(TrialResult sequence)
    {
        return Interference.ChecksOf(sequence.First).Select(SumIn).Zip(Interference.ChecksOf(sequence.Second!).Select(SumIn))
            .Max(static sums => sums.Second > 0 && sums.First > sums.Second ? sums.First / (sums.First - sums.Second) : null) ?? 0;

        static decimal? SumIn(ObservedCall query) => Values.NumberOf(query.Answer?.Split("1 row: ")[^1].Trim('\'', '(', ')'));
    }

    private static TrialState Edited(TrialState state, EffectPart amount, decimal steps)
    {
        decimal value = Values.NumberOf(amount.Cells[0].Old)!.Value + (steps * amount.Growth!.Value);
        return state with
        {
            Count = RepetitionsOfCounter,
            Table = amount.Subject,
            Column = amount.Cells[0].Name,
            Value = value.ToString(CultureInfo.InvariantCulture),
        };
    }

    // An amount of the request shows in a change: as it is, or multiplied by a price. A value that a query looks up is a key.
    private IEnumerable<TrialState> Scaled(TrialState state, Effect guarded, RequestMessage request)
    {
        decimal[] changes =
        [
            .. from part in guarded.Parts
               from cell in part.Cells
               where !cell.IsKey && !Interference.ChecksOf(Usual).Any(query => TableNames.IsCompared(cell.Name, query))
               let change = part.IsInsertion ? Values.NumberOf(cell.New) : Values.NumberOf(cell.New) - Values.NumberOf(cell.Old)
               where change is not (null or 0)
               select Math.Abs(change.Value),
        ];
        IEnumerable<TrialState> all =
            from value in RequestValues.Of(request)
            let number = Values.NumberOf(value.Value) ?? 0
            where number is >= 0.01m and < AmountMax / 2 && changes.Any(change => change % number == 0)
            orderby !changes.Contains(number), value.Place.StartsWith("path", StringComparison.Ordinal), number descending
            select state with { Amount = value.Place, Scale = (int)(AmountMax / Math.Max(number, 1)) };
        return all.Take(AmountsMax);
    }

    private bool IsChecked(EffectPart change) =>
        Interference.ChecksOf(Usual).Concat(ConditionalWrites).Any(query => TableNames.IsRead(change.Subject, query));

    private bool IsDoubled(EffectPart part) =>
        part.Growth is not (null or 0) && Copies.Twice.At(part).Any(both => both.Growth == 2 * part.Growth);
}
