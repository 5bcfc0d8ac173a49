namespace SimGraph.Rules.Stops.Evidence;

/// <summary>What some work does at the moment at which it is judged.</summary>
internal enum WorkState
{
    /// <summary>It runs, or waits for something that other code may provide, such as a channel or an event.</summary>
    WaitsForSignal,

    /// <summary>It waits for a task without code, such as that of a <see cref="TaskCompletionSource"/>.</summary>
    WaitsForPromise,

    WaitsForPeer,

    /// <summary>It waits for a delay, or is a timer that is set.</summary>
    WaitsForTime,

    /// <summary>It waits for a delay that outlasts the time that the judge gives it, such as an hour.</summary>
    WaitsForLongTime,

    /// <summary>It is a task that its scheduler has not begun, for example because that scheduler is disposed.</summary>
    IsQueued,

    /// <summary>It is a task that was cancelled while it was queued, so none of its code has run.</summary>
    NeverBegan,

    /// <summary>It is a task that an exception or a cancellation has ended, which skips the rest of its code.</summary>
    HasFailed,

    /// <summary>It is a socket, a file or another resource that has not been closed.</summary>
    IsOpen,
}
