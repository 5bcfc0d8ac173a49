namespace SimGraph.Replication.Wire;

/// <summary>The outcome of a client's request. Values are part of the wire format.</summary>
internal enum ResponseStatus : byte
{
    /// <summary>Done; the body is the state machine's result.</summary>
    Done = 1,

    /// <summary>Not the leader; nothing was done. The body is a <see cref="LeaderHint"/>.</summary>
    NotLeader = 2,

    /// <summary>The leader is overloaded or too new, or the request is not possible yet; nothing was done. The body is a message.</summary>
    Busy = 3,

    /// <summary>The node is stopping; nothing was done. The body is a message.</summary>
    Stopping = 4,

    /// <summary>
    /// The command was in the log when the node lost its leadership or stopped, so it may or may not be applied. The body is a <see
    /// cref="LeaderHint"/>.
    /// </summary>
    OutcomeUnknown = 5,

    /// <summary>No node can serve the request; nothing was done. The body is a message.</summary>
    Invalid = 6,

    /// <summary>The cluster's current state does not allow the request; nothing was done. The body is a message.</summary>
    Refused = 7,

    /// <summary>
    /// The command is durable on the leader, but not known to be replicated. The body is an <see cref="AcceptedPosition"/>. Used only for
    /// asynchronous acknowledgement.
    /// </summary>
    Accepted = 8,

    /// <summary>The request's <see cref="ChangeTicket"/> is outdated; nothing was done. The body is the current one.</summary>
    Outdated = 9,
}
