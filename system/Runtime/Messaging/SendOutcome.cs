namespace SimGraph.Runtime.Messaging;

/// <summary>The result of passing a message to a socket. No outcome guarantees delivery.</summary>
public enum SendOutcome
{
    /// <summary>
    /// The message was accepted. A publisher always returns this, even though it silently drops messages for subscribers that are at their
    /// high-water mark or have not subscribed yet.
    /// </summary>
    Queued,

    /// <summary>The message was refused: every eligible peer is at its high-water mark, or there is no peer.</summary>
    Full,

    /// <summary>The message was refused: the router has no peer with that identity.</summary>
    Unreachable,
}
