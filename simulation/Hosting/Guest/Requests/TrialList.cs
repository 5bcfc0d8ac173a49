using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;

namespace SimGraph.Hosting.Guest.Requests;

/// <summary>Lists the trials of a request, from the calls of an execution without faults.</summary>
internal static class TrialList
{
    // The later rounds of a loop are like the earlier ones.
    private const int OccurrencesMax = 3;

    /// <summary>The trials that are most likely to damage the process come last.</summary>
    public static List<RequestTrial> OfRequest(RequestOutcome reference, IReadOnlyList<int> partners)
    {
        bool hasEffect = reference.Rows.Count + reference.Effects.Count > 0;
        List<RequestTrial> overlaps = hasEffect && !LacksGuard(reference) ? At(reference, CallOwners.Request, new(TrialKind.Overlap)) : [];
        return
        [
            .. At(reference, CallOwners.Background, new(TrialKind.Redelivery)),
            .. overlaps,
            .. partners.SelectMany(partner => overlaps.Select(trial => trial with { Partner = partner })),
            .. Failures(reference, CallOwners.Request),
            .. At(reference, CallOwners.Request, new(TrialKind.Cancellation)),
            .. Failures(reference, CallOwners.Background).Where(static trial => trial.Occurrence == 0),
        ];
    }

    public static bool LacksGuard(RequestOutcome reference) => reference.Calls.Any(static call => call.LacksGuard);

    public static List<RequestTrial> Failures(RequestOutcome reference, int owner) =>
    [
        .. CallFault.All.Where(static fault => fault.IsTriedByDefault)
            .Select(static fault => new RequestTrial(fault.Kind))
            .Where(static trial => trial.Kind == TrialKind.Failure)
            .SelectMany(trial => At(reference, owner, trial)),
    ];

    private static List<RequestTrial> At(RequestOutcome reference, int owner, RequestTrial trial)
    {
        ObservedCall[] calls = [.. reference.Calls.Where(call => call.Owner == owner)];
        return
        [
            .. from call in calls.Index()
               let occurrence = calls.Take(call.Index).Where(earlier => earlier.Name == call.Item.Name).Take(OccurrencesMax).Count()
               where occurrence < OccurrencesMax && call.Item.Faults.Contains(trial.Fault!.Value)
               select trial with
               {
                   Call = call.Item.Name,
                   Occurrence = occurrence,
                   IsBackground = owner == CallOwners.Background,
               },
        ];
    }
}
