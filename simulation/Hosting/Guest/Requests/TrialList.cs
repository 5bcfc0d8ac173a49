using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;

namespace SimGraph.Hosting.Guest.Requests;

/// <summary>Lists the trials of a request, from the calls of an execution without faults.</summary>
internal static class TrialList
{
    // The later rounds of a loop are like the earlier ones.
    private const int OccurrencesMax = 3;

    public static CallFault? FaultOf(TrialKind kind) => kind switch
    {
        TrialKind.RequestLost => CallFault.RequestLost,
        TrialKind.AnswerLost => CallFault.AnswerLost,
        TrialKind.TransientError => CallFault.TransientError,
        TrialKind.Cancellation or TrialKind.Overlap => CallFault.Hold,
        TrialKind.Redelivery => CallFault.Redelivery,
        _ => null,
    };

    /// <summary>The trials that are most likely to damage the process come last.</summary>
    public static List<RequestTrial> OfRequest(RequestOutcome reference, IReadOnlyList<int> partners)
    {
        bool hasEffect = reference.Rows.Count + reference.Effects.Count > 0;
        List<RequestTrial> overlaps = hasEffect ? At(reference, CallOwners.Request, TrialKind.Overlap) : [];
        return
        [
            .. At(reference, CallOwners.Background, TrialKind.Redelivery),
            .. overlaps,
            .. partners.SelectMany(partner => overlaps.Select(trial => trial with { Partner = partner })),
            .. Failures(reference, CallOwners.Request),
            .. At(reference, CallOwners.Request, TrialKind.Cancellation),
            .. Failures(reference, CallOwners.Background).Where(static trial => trial.Occurrence == 0),
        ];
    }

    public static List<RequestTrial> Failures(RequestOutcome reference, int owner) =>
        At(reference, owner, TrialKind.RequestLost, TrialKind.AnswerLost, TrialKind.TransientError);

    private static List<RequestTrial> At(RequestOutcome reference, int owner, params TrialKind[] kinds)
    {
        ObservedCall[] calls = [.. reference.Calls.Where(call => call.Owner == owner)];
        return
        [
            .. from kind in kinds
               from call in calls.Index()
               let occurrence = calls.Take(call.Index).Where(earlier => earlier.Name == call.Item.Name).Take(OccurrencesMax).Count()
               where occurrence < OccurrencesMax && call.Item.Faults.Contains(FaultOf(kind)!.Value)
               select new RequestTrial(kind)
               {
                   Call = call.Item.Name,
                   Occurrence = occurrence,
                   IsBackground = owner == CallOwners.Background,
               },
        ];
    }
}
