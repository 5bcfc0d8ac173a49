namespace SimGraph.Replication.StateMachine;

/// <summary>The status of a <see cref="ClientCommand"/>'s result. Values are part of the stored state and of the wire format.</summary>
public enum ClientResultStatus : byte
{
    /// <summary>Never valid.</summary>
    None = 0,

    /// <summary>The session is open.</summary>
    SessionOpened = 1,

    /// <summary>The graph processed the command; <see cref="ClientResult.Outcome"/> shows whether it was applied or refused.</summary>
    Answered = 2,

    /// <summary>
    /// A later request of the session was already answered. This one was not applied now, and any earlier result of it is forgotten.
    /// </summary>
    StaleRequest = 3,

    /// <summary>The session was never opened, or was evicted. Whether the request was applied in the past is not known.</summary>
    SessionExpired = 4,

    /// <summary>The bytes are not a command; nothing was applied.</summary>
    Malformed = 5,
}
