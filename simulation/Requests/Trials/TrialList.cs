using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>Lists the trials of a request, from the calls of an execution without faults.</summary>
internal static class TrialList
{
    /// <summary>The trials that are most likely to damage the process come last.</summary>
    public static List<RequestTrial> OfRequest(RequestOutcome reference, IReadOnlyList<int> partners)
    {
        bool hasEffect = reference.Rows.Count + reference.Effects.Count > 0;
        List<RequestTrial> overlaps =
            hasEffect && !LacksGuard(reference) ? At(reference, CallOwners.Request, new(TrialKind.Overlap), IsAwaited) : [];
        return
        [
            .. At(reference, CallOwners.Background, new(TrialKind.Redelivery)),
            .. overlaps,
            .. At(reference, CallOwners.Request, new(TrialKind.Overlap) { Part = CallPart.Commit }, IsOpenToOverlap),
            .. partners.SelectMany(partner => overlaps.Select(trial => trial with { Partner = partner })),
            .. Failures(reference, CallOwners.Request),
            .. At(reference, CallOwners.Request, new(TrialKind.Cancellation), IsAwaited),
            .. At(reference, CallOwners.Request, new(TrialKind.Delay)),
            .. Timeouts(reference, CallOwners.Request),
            .. Failures(reference, CallOwners.Background).Where(static trial => trial.Occurrence == 0),
            .. Timeouts(reference, CallOwners.Background),
        ];

        bool IsOpenToOverlap(ObservedCall call) => overlaps is not [] && call.HasImplicitCommit && IsAwaited(call);

        bool IsAwaited(ObservedCall call) => !LaterWork.IsLater(call, reference);
    }

    /// <summary>Lists the trials of a cached request with one partner.</summary>
    /// <param name="cold">The execution that has filled the cache.</param>
    /// <param name="load">Its call whose answer is cached.</param>
    /// <param name="write">An execution of the partner.</param>
    public static List<RequestTrial> OfCache(RequestOutcome cold, ObservedCall load, RequestOutcome write) =>
    [
        new(TrialKind.Sequence),
        .. cold.Calls.Any(static call => call.Protocol.Role == ServerRole.Cache)
            ? Array.Empty<RequestTrial>() : [new(TrialKind.Sequence) { HasReplica = true }],
        .. At(cold, CallOwners.Request, new(TrialKind.Delay) { Part = CallPart.Answer }, load.Equals),
        .. At(write, CallOwners.Other, new(MachineFaultKind.AnswerLost), static call => call.Writes && call.Protocol.HasRows).TakeLast(1),
        .. At(write, CallOwners.Other, new(MachineFaultKind.RequestLost), static call => call.Writes && !call.Protocol.HasRows).Take(1),
    ];

    /// <summary>Whether others can see its change as soon as it has been executed.</summary>
    public static bool Commits(ObservedCall call) => call.Writes && (!call.IsInTransaction || call.Statements.Any(SqlText.Commits));

    public static bool LacksGuard(RequestOutcome reference) => reference.Calls.Any(static call => call.LacksGuard);

    public static List<RequestTrial> Failures(RequestOutcome reference, int owner) =>
    [
        .. CallFault.All.Where(static fault => fault.IsTriedByDefault)
            .Select(static fault => new RequestTrial(fault.Kind))
            .Where(static trial => trial.Kind == TrialKind.Failure)
            .SelectMany(trial => At(reference, owner, trial)),
    ];

    public static List<RequestTrial> At(RequestOutcome reference, int owner, RequestTrial trial, Predicate<ObservedCall>? matches = null)
    {
        ObservedCall[] calls = [.. reference.Calls.Where(call => call.Owner == owner)];

        // The later rounds of a loop are usually like the earlier ones. TrialLog reports the gap.
        int roundsMax = CheckLimits.LoopRounds.Max;
        return
        [
            .. from call in calls.Index()
               let occurrence = calls.Take(call.Index).Where(earlier => earlier.Name == call.Item.Name).Take(roundsMax).Count()
               where occurrence < roundsMax && call.Item.Faults.Contains(trial.Fault!.Value) && matches?.Invoke(call.Item) != false
               select trial with
               {
                   Call = call.Item.Name,
                   Occurrence = occurrence,
                   IsBackground = owner == CallOwners.Background,
               },
        ];
    }

    // A database reports a timeout like any other failure, so only a commit adds a case. HttpClient reports it as a cancellation.
    private static IEnumerable<RequestTrial> Timeouts(RequestOutcome reference, int owner)
    {
        var timeout = new RequestTrial(TrialKind.Timeout);
        return At(reference, owner, timeout with { Part = CallPart.Answer }, MayAnswerLate)
            .Concat(At(reference, owner, timeout, static call => call is { Writes: true, Protocol.Role: ServerRole.Service }))
            .Where(static trial => trial.Occurrence == 0);

        static bool MayAnswerLate(ObservedCall call) =>
            call.Faults.Contains(MachineFaultKind.AnswerLost) && (call.Protocol.Role == ServerRole.Service || Commits(call));
    }
}
