namespace SimGraph.Simulation.Messaging;

/// <summary>
/// How a message can be lost. Counted as faults of the run, under <c>messages.</c> and the name in lower case with dashes.
/// </summary>
internal enum MessageLoss
{
    /// <summary>A publisher dropped the message because the subscriber was at its high-water mark.</summary>
    SubscriberAtMark,

    /// <summary>A peer of the publisher had not subscribed to the topic, or not yet (the slow joiner).</summary>
    NotSubscribed,

    /// <summary>A router dropped the message because the peer was at its high-water mark.</summary>
    PeerAtMark,

    /// <summary>A router had no peer with that identity.</summary>
    UnknownPeer,

    /// <summary>The message was queued on the binding side for a peer whose connection broke.</summary>
    PeerLeft,

    /// <summary>The message was written to a connection that broke; it may have arrived.</summary>
    ConnectionBroke,

    /// <summary>The message was still unsent when its socket was disposed.</summary>
    SocketClosed,

    /// <summary>A frame was larger than the receiver allows; the connection was closed.</summary>
    TooLarge,
}
