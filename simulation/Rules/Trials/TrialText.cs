using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Trials;

/// <summary>Puts the parts of a trial into the words of a report.</summary>
internal static class TrialText
{
    public const string Replica = "second replica";

    /// <summary>Returns its column in the table of routes and faults.</summary>
    public static string TitleOf(RequestTrial trial) => trial switch
    {
        { EndsWithRead: true } => "cached read",
        { UsesReplica: true } => Replica,
        { IsSwap: true } => "swap",
        { SeeksState: true } => "other state",
        _ => trial.Kind.Title,
    };

    /// <summary>See <see cref="TrialKind.Condition"/>.</summary>
    public static string ConditionOf(RequestTrial trial, ObservedCall? call, string? partner)
    {
        string plain = trial.Kind.Condition(call, partner);
        string condition = trial switch
        {
            { SeeksState: true } or { State.Kind: StateKind.BeforeStart } => ConditionOf(trial.State!),
            { IsSwap: true } => $"it arrives before {partner}",
            { FurtherRequest: FurtherRequest.PartnerReads } => $"{partner} follows it",
            { EndsWithRead: true, UsesReplica: true } => $"{plain} on a second replica",
            { UsesReplica: true } => "a second replica runs",
            { IsOfPartner: true, Kind: CallFailureTrial } => $"a call of {partner} fails",
            { IsBackground: true, Kind: OverlapTrial } => $"{partner ?? "a second copy"} arrives during that work",
            _ => plain,
        };
        return trial.Hold switch
        {
            LongHold.Period => $"{condition} and a worker polls meanwhile",
            LongHold.Lease => $"{condition} and a call outlasts a lock or a lease",
            _ => condition,
        };
    }

    /// <summary>Names the second request; null for a plain copy, and if there is none.</summary>
    public static string? PartnerOf(RequestTrial trial, RequestPlan plan) => plan.Partners.ElementAtOrDefault(trial.Partner ?? -1) switch
    {
        null => null,
        { Role: PartnerRole.FreshCopy } =>
            trial.FurtherRequest == FurtherRequest.PartnerReads ? "a copy with another parameter" : "a copy that has another key",
        { Role: PartnerRole.OtherUser } => "another user's request",
        var partner => partner.Route == plan.Route ? "another request of this route" : partner.Route.ToString(),
    };

    /// <summary>Returns a phrase such as "the first request".</summary>
    public static string ActorOf(RequestTrial trial, int owner)
    {
        if (owner == CallOwners.Background)
        {
            return "the worker";
        }

        if (trial.EndsWithRead)
        {
            return owner == CallOwners.Request ? "the reader" : "the writer";
        }

        string actor = trial.IsOfTwoStarts ? "host" : "request";
        return owner == CallOwners.Request ? $"the first {actor}" : $"the second {actor}";
    }

    /// <summary>Says how a state was reached, in a phrase that follows "State:".</summary>
    public static string Describe(TrialState? state) => state?.Kind switch
    {
        null => "as the test left it",
        StateKind.Boundary => DescribeBoundary(state),
        StateKind.ManyRows => $"with {state.Count} copies of a row of {state.Table}, which SimGraph has inserted",
        StateKind.ManyJobs => $"with {state.Count + 1} requests waiting for the worker",
        StateKind.Later => $"{Describe(state.Time)} after an earlier request",
        StateKind.ClocksForward => "across the beginning of daylight saving time",
        StateKind.ClocksBack => "across the end of daylight saving time",
        _ => "before the first start, with the schema but without the initial rows",
    };

    public static string Describe(TimeSpan time) => time switch
    {
        { TotalMinutes: < 2 } => $"{(int)time.TotalSeconds} s",
        { TotalHours: < 2 } => $"{(int)time.TotalMinutes} min",
        { TotalDays: < 2 } => $"{(int)time.TotalHours} hours",
        _ => $"{(int)time.TotalDays} days",
    };

    private static string DescribeBoundary(TrialState state)
    {
        string? edit = state.IsEdited ? $"with {state.Table}.{state.Column} set to {state.Value} by SimGraph" : null;
        string? keys = state.Partner is null ? null : " with fresh keys";
        string? requests = state.Count == 0 ? null : $"after {MessageText.Count(state.Count, "repetition")} of the test's request{keys}";
        string repetitions = string.Join(", and ", new[] { edit, requests }.OfType<string>());
        repetitions += state.Amount is null ? null : $", with multiples of its {state.Amount}";
        if (state.Refusal == 0)
        {
            return $"{repetitions}, which met no limit";
        }

        string refusal = Statuses.IsSuccess(state.Refusal) ? "is refused" : $"gets {state.Refusal}";
        return $"{repetitions}; one more succeeds, and the next {refusal}";
    }

    private static string ConditionOf(TrialState state) => state.Kind switch
    {
        StateKind.ManyRows or StateKind.ManyJobs => $"they exceed the LIMIT of {state.Count}",
        StateKind.ClocksForward => "the clocks go forward",
        StateKind.ClocksBack => "the clocks go back",
        StateKind.BeforeStart => "two hosts start together",
        _ => $"{Describe(state.Time)} have passed",
    };
}
