namespace SimGraph.Replication.Fanout.Wire;

/// <summary>Why a request is not served. Values are part of the wire format.</summary>
internal enum RefusalReason : byte
{
    /// <summary>Never valid on the wire.</summary>
    None = 0,

    /// <summary>The member is overloaded; retry later.</summary>
    Busy = 1,

    /// <summary>The member has not applied the requested entry.</summary>
    NothingNewer = 2,

    /// <summary>The member has no such state transfer in progress.</summary>
    NoTransfer = 3,
}
