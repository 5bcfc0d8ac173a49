using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>The parts of titles and repairs that several rules share.</summary>
internal static class StopWords
{
    public const string PassToken = "Cancel a token in the stop, pass it to every wait of the work, and await the work.";

    private const string SignalAlways = "Signal the end of the work in a finally block, or await its task.";

    /// <summary>Returns the breach of a stop that has waited in vain.</summary>
    /// <param name="stop">The evidence.</param>
    /// <param name="verb">"hangs" or "times out".</param>
    public static StopBreach OfWait(StopEvidence stop, string verb)
    {
        (string cause, string repair) = stop.Awaited switch
        {
            null when stop.Owner == OwnerKind.Host => (string.Empty, PassToken),
            null => (", although its work has ended", SignalAlways),
            { State: WorkState.HasFailed } work => ($", because an exception has ended {work.Name} early", SignalAlways),
            { State: WorkState.IsQueued } work => (
                $", because {work.Name} is queued and never begins", "Await the task before you dispose its scheduler."),
            { State: WorkState.NeverBegan } work => (
                $", because {work.Name} was cancelled before it began",
                "Await the task itself instead of its signal, or start it without the token."),
            var work => ($", because {work.Name} does not end", PassToken),
        };
        if (stop.Peer == PeerFault.Silent)
        {
            cause = stop.Awaited is null ? string.Empty : cause;
            repair = "Limit the time for which the stop waits for its peer, and then close the connection.";
        }

        return new StopBreach($"{stop.Name} {verb}{ConditionOf(stop)}{cause}", stop.Awaited, repair);
    }

    /// <summary>Returns the end of a title, such as " if its peer is gone"; empty if the peer was not disturbed.</summary>
    public static string ConditionOf(StopEvidence stop) => stop.Peer switch
    {
        PeerFault.Gone => " if its peer is gone",
        PeerFault.Silent => " if its peer is silent",
        _ => string.Empty,
    };

    /// <summary>Returns the repair for work that no single object owns; null if an object owns it.</summary>
    public static string? RepairOfUnowned(StopEvidence stop, ObservedWork work) => stop.Owner switch
    {
        OwnerKind.Object => null,
        OwnerKind.Host when work.IsTimer => "Dispose the timer in the Dispose of a service, which the host then calls.",
        OwnerKind.Host => "Hand the work to a hosted service that ends or awaits it in StopAsync.",
        _ => $"Stop or dispose what has started it, before {(stop.Owner == OwnerKind.Test ? "the test ends" : "Main returns")}.",
    };
}
