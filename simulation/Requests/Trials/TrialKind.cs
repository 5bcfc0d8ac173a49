namespace SimGraph.Hosting.Requests.Trials;

/// <summary>How a trial executes its request. The "other" request is the trial's partner, or else a second copy.</summary>
internal enum TrialKind
{
    /// <summary>A reference: the request alone.</summary>
    Once,

    /// <summary>A reference: the request, and then the other.</summary>
    Sequence,

    /// <summary>A reference: the partner alone, and then the request.</summary>
    PartnerFirst,

    /// <summary>The call suffers the <see cref="RequestTrial.Fault"/>, and nothing else happens.</summary>
    Failure,

    /// <summary>The client cancels the request while the call is under way.</summary>
    Cancellation,

    /// <summary>The call is held until the other request has ended, or waits for this one.</summary>
    Overlap,

    /// <summary>No call fails, but a consumer receives its message twice.</summary>
    Redelivery,

    /// <summary>No call fails, but copies run at the same time, for the race detector.</summary>
    Simultaneous,

    /// <summary>The call is held for less than a usual timeout.</summary>
    Delay,

    /// <summary>The call is held until its caller gives up.</summary>
    Timeout,

    /// <summary>The host is stopped gracefully during the call, and a new one starts.</summary>
    Restart,

    /// <summary>The host ends at once before the call, and a new one starts.</summary>
    Crash,
}
