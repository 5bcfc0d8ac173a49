using System.Text.Json;
using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>Describes the fault of a trial.</summary>
internal static class TrialText
{
    /// <summary>Returns the column of a trial in the table of routes and faults.</summary>
    public static string NameOf(RequestTrial trial) => trial switch
    {
        { ChecksCache: true } => "cached read",
        { HasReplica: true } => "second replica",
        { Kind: TrialKind.Delay } => "slow call",
        { Kind: TrialKind.Simultaneous } => "simultaneous copies",
        _ => JsonNamingPolicy.KebabCaseLower.ConvertName(trial.Name).Replace('-', ' '),
    };

    /// <summary>Returns a clause that follows "if".</summary>
    public static string ConditionOf(RequestTrial trial, ObservedCall? struck, string other) => trial switch
    {
        { ChecksCache: true, HasReplica: true } => $"{other} changes its data on a second replica",
        { ChecksCache: true, Kind: TrialKind.Sequence } => $"{other} changes its data",
        { ChecksCache: true, Kind: TrialKind.Delay } => $"it overlaps with {other}",
        { ChecksCache: true } => $"a call of {other} fails",
        { HasReplica: true } => "a second replica runs",
        { Kind: TrialKind.Restart } => "the host is restarted gracefully",
        { Kind: TrialKind.Crash } => "the host crashes",
        { Kind: TrialKind.Delay } => "a call is slow",
        { Kind: TrialKind.Timeout } => "a call times out",
        { Kind: TrialKind.Overlap } => trial.Partner is null ? "two copies overlap" : $"it overlaps with {other}",
        { Kind: TrialKind.Cancellation } => "the client cancels",
        { Fault: { } fault } => CallFault.Of(fault).Condition(struck?.Protocol),
        _ => "no call fails",
    };
}
