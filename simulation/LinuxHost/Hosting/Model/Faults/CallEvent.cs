using SimGraph.Posix.Faults;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Model.Faults;

/// <summary>The event of a client that is about to send a call. Unlike at a turn, its bytes can still be changed.</summary>
internal static class CallEvent
{
    public const string Name = "outgoing-call";

    /// <summary>Whether a fault waits for this event. For the faults of calls, a request means a call.</summary>
    public static bool IsAwaited(MachineFaultKind? kind, string? awaited) =>
        awaited == Name || (awaited == ConnectionTurns.Request && FaultKinds.IsOfCall(kind));

    /// <summary>Whether an event has a receiver and a text.</summary>
    public static bool IsOfMessage(string name) => name == Name || ConnectionTurns.IsEvent(name);
}
