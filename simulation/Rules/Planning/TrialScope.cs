using SimGraph.Rules.Coverage;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Planning;

/// <summary>Says what an executed trial adds to the meaning of "checked".</summary>
internal static class TrialScope
{
    public static IEnumerable<TriedScope> Of(TrialResult result, RequestPlan plan)
    {
        RequestTrial trial = result.Trial;

        if (!plan.IsStart)
        {
            yield return new(TriedScope.States, TrialText.Describe(state: null));
        }

        // A boundary counts when trials have begun there, and not when a probe has found it.
        if (result.FoundState?.Kind != StateKind.Boundary)
        {
            yield return new(TriedScope.States, TrialText.Describe(trial.State));
        }

        foreach (string actor in ActorsOf(trial, plan).OfType<string>())
        {
            yield return new(TriedScope.Actors, actor);
        }

        if (OrderOf(trial, plan) is { } order)
        {
            yield return new(TriedScope.Orders, order);
        }
    }

    private static IEnumerable<string?> ActorsOf(RequestTrial trial, RequestPlan plan) => plan.IsStart ? ["two hosts that start"] :
    [
        "the request",
        trial is { Kind: OverlapTrial, Partner: null } ? "its copy" : TrialText.PartnerOf(trial, plan),
        trial is { IsBackground: true, Call: not [] } or { Hold: LongHold.Period } ? "a worker or consumer" : null,
        trial.UsesReplica ? (trial.Kind is DelayTrial ? "a host that is starting" : "a second host") : null,
    ];

    private static string? OrderOf(RequestTrial trial, RequestPlan plan) => trial switch
    {
        { IsSwap: true } => $"{TrialText.PartnerOf(trial, plan)} first",
        { FurtherRequest: FurtherRequest.PartnerReads } => "another reader after the cache is filled",
        { Hold: LongHold.Period } => "a call held for a round of the workers",
        { Hold: LongHold.Lease } => "a call held almost until its timeout",
        { Kind: RepetitionTrial } => "a repetition after a lost answer",
        { Kind: OverlapTrial, HasWriter: true } => "a write during the read, and reads during the write",
        _ => trial.IsOrder ? TriedScope.AllOrders.Text : null,
    };
}
