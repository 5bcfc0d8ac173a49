namespace SimGraph.StoppedComponents;

/// <summary>What the machine at the other end of a component's connections does.</summary>
internal enum PeerBehavior
{
    Absent,

    /// <summary>Opens and accepts connections, but completes no handshake and no request.</summary>
    Silent,
    Working,
}

/// <summary>The plan of one stop in a hosted run.</summary>
/// <param name="Seed">The seed of the run.</param>
/// <param name="Moment">The time between the start and the stop.</param>
/// <param name="Peer">What the peer does.</param>
/// <param name="HasOptions">Whether the component's optional features are on, such as encryption.</param>
/// <param name="Stops">The number of concurrent stops.</param>
internal sealed record HostedStopPlan(int Seed, TimeSpan Moment, PeerBehavior Peer, bool HasOptions, int Stops);
