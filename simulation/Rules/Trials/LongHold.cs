namespace SimGraph.Rules.Trials;

/// <summary>Why a call stays held for longer than the usual <see cref="RequestTrial.HoldTime"/>.</summary>
internal enum LongHold
{
    None,

    /// <summary>After the second actor has run, each worker polls once more.</summary>
    Period,

    /// <summary>It is held almost until its default timeout, so that a lock or a lease of its caller expires.</summary>
    Lease,
}
