namespace SimGraph.Runtime.Messaging;

/// <summary>
/// The ZeroMQ patterns. Publisher pairs with subscriber, router with dealer, push with pull; other pairs refuse each other.
/// </summary>
public enum MessageSocketKind
{
    /// <summary>Sends to every subscriber whose topics match; silently drops messages for a subscriber at its high-water mark.</summary>
    Publisher,

    /// <summary>Receives the topics that it subscribed to; its subscriptions are forwarded to the publishers.</summary>
    Subscriber,

    /// <summary>
    /// Prepends the sender's identity on receive, and sends to the identity in the first frame. Drops messages for a peer that is unknown
    /// or at its high-water mark.
    /// </summary>
    Router,

    /// <summary>Sends to its peers round-robin, and waits while all are at their high-water mark.</summary>
    Dealer,

    /// <summary>Sends to its peers round-robin, and waits while all are at their high-water mark.</summary>
    Push,

    /// <summary>Receives from its peers round-robin.</summary>
    Pull,
}
