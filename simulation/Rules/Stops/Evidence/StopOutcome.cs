namespace SimGraph.Rules.Stops.Evidence;

/// <summary>How the call of a stop has ended.</summary>
internal enum StopOutcome
{
    Returned,

    /// <summary>It has ended only because its caller's token was cancelled, as by the shutdown timeout of a host.</summary>
    ReachedLimit,

    /// <summary>A wait of its own has timed out, such as <c>thread.Join(5000)</c>.</summary>
    GaveUp,

    Hangs,

    /// <summary>A second call has overlapped it, and one of the two has thrown an exception.</summary>
    FailsInOverlap,

    /// <summary>A second call has overlapped it, and only one of the two has ended.</summary>
    HangsInOverlap,
}
