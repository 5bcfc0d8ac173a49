using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Planning;

// Each kind of trial selects its own calls. This class combines the kinds with further actors and orders, keeps the trials that suit the
// state, and puts the cheap ones first.
/// <summary>Lists the trials of one request in one state.</summary>
internal static class TrialList
{
    // Below this timeout, a long hold is hardly longer than the usual one.
    private const int ShortestTimeoutSeconds = 3;

    /// <summary>Lists the trials that need no <see cref="RequestTrial.IdleRestart"/> before them.</summary>
    public static List<RequestTrial> WithOneHost(TrialSelection selection)
    {
        IEnumerable<RequestTrial> withPartnerFirst =
            from pair in selection.OverlappingPairs
            where pair.PartnerFirst is not null
            let order = pair.PartnerFirst!.Value
            from trial in CallOrders.WithPartnerFirst(pair.AsActorsOf(new(new OverlapTrial())), order.Partner, order.Request)
            select trial;
        IEnumerable<RequestTrial> all = TrialKinds.All.Where(static kind => !kind.ReplacesHost).SelectMany(kind => kind.Select(selection))
            .Concat(withPartnerFirst).Concat(WorkerTrials.Select(selection));
        if (!selection.Plan.IsStart)
        {
            // A fault in background work may end a worker, so those come last.
            return
            [
                .. InState(all, selection).Select(trial => WithSender(trial, selection.Usual))
                    .OrderBy(static trial => (trial.IsShared, !ShowsPlainCause(trial))),
            ];
        }

        // Each distinct write is tried before any read, and before any later round of a loop.
        return
        [
            .. InState(all, selection).OrderBy(trial => (trial.Occurrence, !Transactions.Changes(HeldCallOf(trial, selection.Usual))))
                .Where((_, index) => CheckLimits.StartOverlaps.Allows(index + 1, selection.Report)),
        ];
    }

    /// <summary>Lists the trials with a second replica, and then those that replace the host.</summary>
    public static List<RequestTrial> WithNewHosts(TrialSelection selection)
    {
        if (selection.Usual is { HasEffect: false } or { HasUnknownRows: true } or { LacksGuard: true })
        {
            return [];
        }

        IEnumerable<RequestTrial> withReplica = KeptBackOverlaps(selection).Concat(selection.AtStepsOfWorkers(new DelayTrial()))
            .Select(static trial => trial with { UsesReplica = true });
        IEnumerable<RequestTrial> all =
            withReplica.Concat(TrialKinds.All.Where(static kind => kind.ReplacesHost).SelectMany(kind => kind.Select(selection)));
        return [.. InState(all, selection).OrderBy(static trial => (trial.Kind.ReplacesHost, trial.Call is not [], trial.IsBackground))];
    }

    /// <summary>Lists the trials in which a host starts between two commits of the request, and may clean up its unfinished rows.</summary>
    /// <param name="selection">The request.</param>
    /// <param name="restart">The outcome of <see cref="RequestTrial.IdleRestart"/>, which has the calls of a start.</param>
    public static List<RequestTrial> WithStartingHost(TrialSelection selection, RequestOutcome restart)
    {
        RequestOutcome usual = selection.Usual;
        bool usesItsTables = restart.CallsOf(CallOwners.Background).Where(call => usual.Calls.All(known => known.Name != call.Name))
            .Any(call => usual.Rows.Any(row => row.IsReadBy(call) || TableNames.IsModified(row.Table, call)));
        IEnumerable<RequestTrial> all = selection
            .AtCalls(new DelayTrial(), call => usesItsTables && Transactions.FollowsCommit(call, usual.Calls))
            .Select(static trial => trial with { UsesReplica = true });
        return [.. InState(all, selection)];
    }

    /// <summary>Lists the trials of a method that a test calls directly. It cannot be copied or held, so its calls only fail.</summary>
    public static List<RequestTrial> OfDirectCall(RequestOutcome usual) =>
    [
        .. TrialKinds.All.OfType<CallFailureTrial>()
            .SelectMany(kind => kind.Select(new TrialSelection(usual)))
            .Where(static trial => !trial.IsBackground),
    ];

    /// <summary>Lists the trials that only the result of another one can suggest.</summary>
    /// <param name="result">That result.</param>
    /// <param name="known">All trials so far.</param>
    /// <param name="report">Receives the gap if there are too many.</param>
    public static List<RequestTrial> After(TrialResult result, IEnumerable<RequestTrial> known, Action<CoverageGap> report)
    {
        List<RequestTrial> next = [.. CallOrders.After(result).Except(known).Where(IsAffordable)];
        if (MayHoldLease(result))
        {
            next.Add(result.Trial with { Hold = LongHold.Lease });
        }

        if (result is { Trial: { Hold: LongHold.Lease, Timeout: null },
            TimedOutAfter.TotalSeconds: >= ShortestTimeoutSeconds and var seconds })
        {
            next.Add(result.Trial with { Timeout = TimeSpan.FromSeconds(Math.Round(seconds)) });
        }

        return next;

        // The number of calls bounds all other trials, but the second switches grow with its square.
        bool IsAffordable(RequestTrial order) => order.SecondSwitch is null || LimitOf(order)
            .Allows(1 + known.Count(trial => trial.SecondSwitch is not null && LimitOf(trial) == LimitOf(order)), report);

        static CheckLimit LimitOf(RequestTrial order) =>
            order.UsesReplica || order.IsOfTwoStarts ? CheckLimits.OrdersOfHosts : CheckLimits.Orders;
    }

    // The first trial that shows a cause becomes its finding. A wrong sequence or a wrong order within the writer is easier to repair
    // than a race, and would also show in the other trials.
    private static bool ShowsPlainCause(RequestTrial trial) =>
        trial is { Kind: UndisturbedTrial } or { Kind: OverlapTrial, HasWriter: true, IsOfPartner: true };

    // Near a boundary of the data, a failed call has its usual effect, so it is not tried again. After an entry has expired, the request
    // makes new calls, which have had no fault yet.
    private static IEnumerable<RequestTrial> InState(IEnumerable<RequestTrial> trials, TrialSelection selection) =>
        from trial in trials
        where selection.Plan.State?.Kind switch
        {
            null => true,
            StateKind.Later => trial is { IsBackground: false, StartsHost: false },
            StateKind.BeforeStart => trial is { Kind: OverlapTrial, UsesReplica: false } && IsInSeeding(trial, selection),
            _ => trial is { Kind: OverlapTrial, IsBackground: false, Hold: LongHold.None },
        }
        select trial with { State = selection.Plan.State };

    private static RequestTrial WithSender(RequestTrial trial, RequestOutcome usual) => trial is { IsShared: true, Call: not [] }
        ? trial with { Sender = string.Join(' ', HeldCallOf(trial, usual).Stack.Select(static frame => frame.Method).Distinct()) }
        : trial;

    private static ObservedCall HeldCallOf(RequestTrial trial, RequestOutcome usual) =>
        usual.CallsOf(trial.Owner).Where(call => call.Name == trial.Call).ElementAt(trial.Occurrence);

    // Two hosts share no memory, so the first is held only at calls that may conflict.
    private static bool IsInSeeding(RequestTrial trial, TrialSelection start) =>
        trial is { IsBackground: false, Hold: LongHold.None }
        && HeldCallOf(trial, start.Usual) is var held
        && (Transactions.Changes(held) || start.ReadsAfterWrite(held)) && !TableNames.ConcernsSchema(held);

    // If the second request has come as far as the first on one host, no lock in memory has kept it back. A second host would add nothing.
    private static IEnumerable<RequestTrial> KeptBackOverlaps(TrialSelection selection)
    {
        HashSet<RequestTrial> needless =
            [.. selection.Earlier.Where(static one => one.HasCaughtUp).Select(static one => one.Trial with { State = null })];
        return selection.AtCalls(new OverlapTrial(), call => selection.IsAwaited(call) && (call.Writes || selection.ReadsAfterWrite(call)))
            .Select(trial => trial with { Partner = selection.Plan.State?.Partner })
            .Where(trial => !needless.Contains(trial));
    }

    // The held actor has committed something, such as a lease, that blocks the second request and may expire.
    private static bool MayHoldLease(TrialResult result)
    {
        bool isWithCopy = result.Trial is { IsOrder: true, HasTwoLocalRequests: true, Partner: null, SecondSwitch: null };
        bool isWithWorker = result.Trial is { IsBackground: true, UsesReplica: true, Hold: LongHold.None, SecondSwitch: null };
        if (!(isWithCopy || isWithWorker) || result.First.FaultedCall is not { Protocol.Role: not ServerRole.Cache } held)
        {
            return false;
        }

        return Transactions.HasCommittedBefore(held, result.First.Calls) && !held.IsInTransaction && !EarlierTrial.Of(result).HasCaughtUp;
    }
}
