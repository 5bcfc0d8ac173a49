using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace;

namespace SimGraph.Rules.Findings;

// This record is made when the run of a single trial breaks a rule, and every report reads it: the terminal, the page, result files, the
// baseline and soak sessions. It changes once on that way. One defect usually breaks many trials, so the gravest of their findings is
// joined with the others, and then also has their routes, causes, doubts and rules.
//
// Its routes and stacks stay data until soak/TestSuites formats them: as a Finding for the terminal, result files, baselines and
// soak, and as a PageFinding for the page.
/// <summary>A defect of a request, as the run of one trial has confirmed it.</summary>
/// <param name="Plan">The plan of that run, with the executions without faults.</param>
/// <param name="Result">What the trial has shown.</param>
/// <param name="Verdict">What is wrong with that.</param>
internal sealed record RequestFinding(RequestPlan Plan, TrialResult Result, RequestVerdict Verdict)
{
    /// <summary>The routes whose searches have shown it, beginning with that of <see cref="Plan"/>.</summary>
    public IReadOnlyList<Route> Routes { get; init; } = [Plan.Route];

    /// <summary>The causes of all failed trials that it explains.</summary>
    public IReadOnlyList<string> Causes { get; init; } = [Verdict.Cause];

    /// <summary>The doubts of all trials that it stands for; none for an error.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = Verdict.Doubts;

    /// <summary>The further rules that other trials have broken with the same cause and rank.</summary>
    public IReadOnlyList<string> OtherRules { get; init; } = [];

    /// <summary>Whether another finding has its cause, which baselines use, but is a different bug.</summary>
    public bool SharesCause { get; init; }

    public SentUrls Urls { get; init; } = new();

    public RequestTrial Trial => Result.Trial;

    /// <summary>The route of the other request of an overlap; null if that is a copy, or if there is none.</summary>
    public Route? PartnerRoute => Trial.Partner is { } index ? Plan.Partners[index].Route : null;

    /// <summary>The frames of the exception if that is the defect itself, and no call is to blame; otherwise none.</summary>
    public IReadOnlyList<SourceFrame> BlamedFrames => Verdict.Harm == Harm.LateException ? Verdict.ExceptionFrames : [];

    /// <summary>Selects the calls that a report shows.</summary>
    public RequestStory Story() => new(this);

    /// <summary>Shortens its calls around the rows that are wrong.</summary>
    public CallText CallText() => new([.. Verdict.Tables, .. Verdict.Rows?.Rows.Select(static row => row.Column).Except([""]) ?? []]);

    /// <summary>Whether the repair of this finding also repairs another, which then needs no report.</summary>
    /// <remarks>A witnessed error is never left to one with an assumption, which a team may let pass.</remarks>
    public bool Explains(RequestFinding other) => (Verdict.IsWitnessed || !other.Verdict.IsWitnessed) && SharesRepairWith(other);

    /// <summary>
    /// Whether another finding with the same cause is a second bug, and not a consequence of this one at a limit of the data.
    /// </summary>
    public bool LeavesOpen(RequestFinding other) =>
        Verdict.LeavesOpen(other.Verdict) && !IsConsequence(other) && !other.IsConsequence(this);

    /// <summary>Whether only a package can repair it: its endpoints come from one, and they run none of the user's code for it.</summary>
    /// <param name="isOfPackage">Whether the handler of a route has no code of the user.</param>
    /// <param name="shared">The frames that the user's own routes have too, such as those of middleware.</param>
    public bool IsInPackage(Func<Route, bool> isOfPackage, IEnumerable<SourceFrame> shared)
    {
        // The endpoint of a package may call the user's code, as that of GraphQL calls resolvers. Only calls and exceptions show that.
        ObservedCall[] calls =
        [
            .. Plan.References.Where(usual => usual.Trial.Partner is null).Append(Result).SelectMany(static one => one.Outcomes())
                .SelectMany(static outcome => outcome.Calls).Where(static call => call.Owner != CallOwners.Background),
        ];
        bool runsOwnCode = calls.SelectMany(static call => call.Stack).Concat(Verdict.ExceptionFrames).Except(shared).Any();
        return !Trial.IsBackground && Routes.Append(PartnerRoute ?? Plan.Route).All(isOfPackage) && calls is not [] && !runsOwnCode;
    }

    /// <summary>Returns this finding as the one that stands for a group.</summary>
    /// <param name="members">The findings with the same cause or the same source lines, including this one.</param>
    /// <param name="neighbors">All findings of the requests that have shown those.</param>
    /// <param name="all">The findings of all requests.</param>
    public RequestFinding JoinedWith(
        IReadOnlyList<RequestFinding> members, IEnumerable<RequestFinding> neighbors, IEnumerable<RequestFinding> all)
    {
        IEnumerable<string> causes =
            from other in all
            where members.Any(member => ReferenceEquals(member, other) || member.Explains(other))
            select other.Verdict.Cause;
        IEnumerable<string> doubts = members.Prepend(this).Where(member => member.Verdict.IsMinor == Verdict.IsMinor)
            .SelectMany(static member => member.Verdict.Doubts);
        IEnumerable<string> rules =
            from other in neighbors
            where (other.Verdict.Cause, other.Verdict.IsError) == (Verdict.Cause, Verdict.IsError)
            where !IsConsequence(other) && !LeavesOpen(other) && !other.LeavesOpen(this)
            select other.Verdict.Rule.Name;

        // A finding with a witness may be shown in place of an error that needs an assumption, and a baseline may still list the latter.
        IEnumerable<string> displaced =
            from other in all.Where(one => one.SharesRepairWith(this)).Append(members.MaxBy(static one => one.Verdict.Gravity)!)
            where Verdict.IsWitnessed && !other.Verdict.IsWitnessed && other.Verdict.Cause != Verdict.Cause
            select other.Verdict.Cause;
        return this with
        {
            Verdict = Verdict with { OtherCauses = [.. Verdict.OtherCauses.Union(displaced)] },
            Routes = [.. members.Prepend(this).Select(static member => member.Plan.Route).Distinct()],
            Causes = [.. causes.Distinct()],
            Doubts = Verdict.IsError ? [] : [.. doubts.Distinct()],
            OtherRules = [.. rules.Except([Verdict.Rule.Name])],
        };
    }

    /// <summary>The message of its violation, which a recording keeps.</summary>
    public override string ToString() => string.Join('\n', [Verdict.Title, Verdict.Explanation, .. Verdict.Advice]);

    private bool SharesRepairWith(RequestFinding other)
    {
        // A warning is never shown in place of an error.
        if (other.Verdict.IsError && !Verdict.IsError)
        {
            return false;
        }

        if (Verdict.Cause == other.Verdict.WiderCause || ExplainsWaitingJob(other))
        {
            return true;
        }

        return ExplainsReplicas(other) || ExplainsPair(other) || IsOfHeldRoute(other) || LeavesSameState(other);
    }

    // A sale that loses an update of the stock also sells the last item twice. A baseline that accepts the first accepts both.
    private bool IsConsequence(RequestFinding other) => Trial.State is null && other.Trial.State?.Kind == StateKind.Boundary;

    // A worker that polls would find its job again if it had not ended. A job from a queue in memory is lost either way.
    private bool ExplainsWaitingJob(RequestFinding loss)
    {
        if (Verdict.Harm != Harm.Standstill || loss is not { Verdict.Harm: Harm.Loss, Trial.StartsHost: false })
        {
            return false;
        }

        string? worker = Result.First.FaultedCall?.Worker;
        bool polls = Result.First.Calls.Where(call => call.Worker == worker).Any(call => Result.First.Polls.Contains(call.Name));
        return polls && loss.Result.First.FaultedCall?.Worker == worker;
    }

    // A request that is wrong on one host is wrong on two.
    private bool ExplainsReplicas(RequestFinding replicas)
    {
        if (Plan.Route != replicas.Plan.Route || Verdict.IsMinor)
        {
            return false;
        }

        return !Trial.UsesReplica && replicas.Trial is { UsesReplica: true, IsBackground: false } && Trial.Kind == replicas.Trial.Kind;
    }

    // A request that loses the update of its own copy also loses that of any other request.
    private bool ExplainsPair(RequestFinding pair)
    {
        if (pair.PartnerRoute is not { } partner || Trial is not { Kind: OverlapTrial, Partner: null }
            || Verdict.Cause == pair.Verdict.Cause)
        {
            return false;
        }

        bool isOneOfPair = Plan.Route == pair.Plan.Route || Plan.Route == partner;
        return isOneOfPair && Verdict.Name == pair.Verdict.Name && pair.Verdict.Tables.All(Verdict.Tables.Contains);
    }

    // The searches of both routes try the same orders, perhaps in different shards. The route that was held reports them.
    private bool IsOfHeldRoute(RequestFinding pair) =>
        pair.Trial.IsOfPartner && !Trial.IsOfPartner && Plan.Route != pair.Plan.Route && Verdict.Covers(pair.Verdict);

    // A swallowed exception or a crash can separate two writes that have no transaction. One transaction repairs both findings.
    private bool LeavesSameState(RequestFinding other)
    {
        if (other.Verdict is not { IsError: false, HalfDoneState: not null } warning)
        {
            return false;
        }

        if (Verdict.HalfDoneState != warning.HalfDoneState || Verdict.Cause == warning.Cause)
        {
            return false;
        }

        // Of two equally severe findings, only one may explain the other. Otherwise neither would be reported.
        int order = Verdict.Gravity.CompareTo(warning.Gravity);
        return order == 0 ? string.CompareOrdinal(Verdict.Cause, warning.Cause) < 0 : order > 0;
    }
}
