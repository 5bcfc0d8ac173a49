using SimGraph.Hosting.Model.Calls;

namespace SimGraph.Hosting.Model.Requests;

/// <summary>Describes the fault of a trial.</summary>
internal static class TrialText
{
    /// <summary>Returns a clause that follows "if".</summary>
    public static string ConditionOf(RequestTrial trial, ObservedCall? struck, string other) => trial switch
    {
        { Kind: TrialKind.Overlap } => trial.Partner is null ? "two copies overlap" : $"it overlaps with {other}",
        { Kind: TrialKind.Cancellation } => "the client cancels",
        { Fault: { } fault } => CallFault.Of(fault).Condition(struck?.Protocol),
        _ => "no call fails",
    };
}
