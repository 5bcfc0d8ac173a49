using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Trials;

/// <summary>What a <see cref="TrialKind"/> looks at in order to select its trials, and the means to aim them at calls.</summary>
/// <param name="Usual">An execution of the request without a fault.</param>
internal sealed record TrialSelection(RequestOutcome Usual)
{
    public RequestPlan Plan { get; init; } = new();

    /// <summary>Receives the gap if a limit leaves trials out.</summary>
    public Action<CoverageGap> Report { get; init; } = static _ => { };

    /// <summary>The pairs of the request with those <see cref="RequestPlan.Partners"/> that can disturb it.</summary>
    public IReadOnlyList<ActorPair> Pairs { get; init; } = [];

    /// <summary>The pairs whose calls take turns, including that with a copy. Copies without an effect cannot disturb each other.</summary>
    public IEnumerable<ActorPair> OverlappingPairs =>
        Pairs.Prepend(new ActorPair(Partner: null) { Overlaps = Usual.HasEffect }).Where(pair => pair.Overlaps && CanBeJudged(pair));

    /// <summary>The results of the trials with one host. They are known only when those with a new host are selected.</summary>
    public IReadOnlyList<EarlierTrial> Earlier { get; init; } = [];

    /// <summary>The writes that complete the request after its answer, such as those of an outbox.</summary>
    public ObservedCall[] LaterWrites => LaterWork.WritesOf(Usual);

    /// <summary>Returns a trial for each matching call of the request that can get its fault.</summary>
    public List<RequestTrial> AtCalls(TrialKind kind, Predicate<ObservedCall>? matches = null) => At(CallOwners.Request, kind, matches);

    /// <summary>Returns a trial for each matching call of background work that can get its fault.</summary>
    public List<RequestTrial> AtBackgroundCalls(TrialKind kind, Predicate<ObservedCall>? matches = null) =>
        At(CallOwners.Background, kind, matches);

    /// <summary>Returns a trial for each matching step of the workers that complete the request.</summary>
    public IEnumerable<RequestTrial> AtStepsOfWorkers(TrialKind kind, Predicate<ObservedCall>? matches = null)
    {
        ObservedCall[] writes = LaterWrites;
        var scheduler = new SchedulerCalls(Usual);
        return AtBackgroundCalls(kind, IsStep).Where(trial => trial.Occurrence == 0 || !IsPoll(trial.Call));

        bool IsStep(ObservedCall call)
        {
            if (scheduler.IsReceipt(call))
            {
                return writes is not [];
            }

            bool acts = Transactions.Changes(call) || call.Protocol.Role == ServerRole.Service;
            bool isSwitch = (kind is OverlapTrial or DelayTrial) && ReadsAfterWrite(call);
            return (acts || isSwitch) && writes.Any(write => write.Worker == call.Worker) && matches?.Invoke(call) != false;
        }

        // The later rounds of a poll find no work.
        bool IsPoll(string name) => Usual.Calls.Count(call => call.Name == name) >= LaterWork.PollsMin;
    }

    /// <param name="owner">One of the <see cref="CallOwners"/>.</param>
    /// <param name="kind">The kind of the trials.</param>
    /// <param name="matches">Null for all calls.</param>
    public List<RequestTrial> At(int owner, TrialKind kind, Predicate<ObservedCall>? matches = null)
    {
        List<RequestTrial> trials = [];
        Dictionary<string, int> occurrences = [];
        var scheduler = new SchedulerCalls(Usual);
        foreach (ObservedCall call in Usual.Calls.Where(call => call.Owner == owner))
        {
            int occurrence = occurrences.GetValueOrDefault(call.Name);
            occurrences[call.Name] = occurrence + 1;

            // The later rounds of a loop are usually like the earlier ones. The search reports that gap.
            if (occurrence >= CheckLimits.LoopRounds.Max)
            {
                continue;
            }

            if (scheduler.Allows(kind, call) && call.Faults.Contains(kind.Fault!.Value) && matches?.Invoke(call) != false)
            {
                trials.Add(new(kind)
                {
                    Call = call.Name,
                    Occurrence = occurrence,
                    IsBackground = owner == CallOwners.Background,
                    IsOfPartner = owner == CallOwners.Other,
                });
            }
        }

        return trials;
    }

    /// <summary>
    /// Whether a call reads a changed table after its own actor has written, for example to verify a claim. The orders at earlier reads
    /// are derived from those at the writes.
    /// </summary>
    public bool ReadsAfterWrite(ObservedCall call) =>
        Usual.Rows.Any(row => row.IsReadBy(call))
        && Usual.Calls.TakeWhile(earlier => !ReferenceEquals(earlier, call))
            .Any(earlier => (earlier.Owner, earlier.Worker) == (call.Owner, call.Worker) && Transactions.Changes(earlier));

    /// <summary>Whether the request waits for this call before it answers.</summary>
    public bool IsAwaited(ObservedCall call) => !LaterWork.IsLater(call, Usual);

    // Without its unique indexes and transactions, a fake database would show conflicts of rows that the real one prevents.
    private bool CanBeJudged(ActorPair pair) => !Usual.LacksGuard || pair.FurtherRequest != FurtherRequest.None;
}
