using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>Says that a fault has touched a call, a connection or a wait.</summary>
/// <param name="Kind">The name under which the fault is counted.</param>
/// <param name="Machine">The machine on which it was injected.</param>
/// <param name="Event">The number of its event in the trace.</param>
/// <param name="At">When it last had an effect.</param>
internal sealed record FaultMark(string Kind, Machine Machine, long Event, TimeSpan At)
{
    /// <summary>How long a program may remember an error. This covers the usual back-off of clients and circuit breakers.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);

    /// <summary>How long a program may take to report what it has met, for instance at its next heartbeat.</summary>
    public static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(2);

    private const int RelaysMax = 8;

    /// <summary>Identifies the fault. Unlike the number of its event, this does not depend on whether the run has a listener.</summary>
    public long Id { get; init; }

    /// <summary>The second argument of the event, which identifies a connection or the other side of a link.</summary>
    public long Detail { get; init; }

    /// <summary>The machine through which the effect has arrived; null for a local effect.</summary>
    public Machine? Peer { get; init; }

    private int Relays { get; init; }

    public bool IsOf(string prefix) => Kind.StartsWith(prefix, StringComparison.Ordinal);

    public FaultMark? Since(TimeSpan time) => At >= time ? this : null;

    /// <summary>Passes the mark to another program. Services that call each other would otherwise keep it alive for ever.</summary>
    public FaultMark? Relay() => Relays < RelaysMax ? this with { Relays = Relays + 1 } : null;

    public override string ToString() => $"{(IsOf("network.") ? Kind.Split('.')[1] : Kind.Replace('.', ' '))} of {Machine.Name}";
}
