namespace SimGraph.Properties.Storage.Audit;

/// <summary>What a workload does with an audit log.</summary>
internal enum AuditOperationKind
{
    /// <summary>Appends some events, without waiting for them.</summary>
    Append,

    /// <summary>Makes the next event start a new file.</summary>
    Rotate,

    /// <summary>Waits for all pending appends.</summary>
    Settle,

    /// <summary>Lets time pass, so that compression and retention can run.</summary>
    Wait,

    /// <summary>Moves the wall clock forward or back.</summary>
    JumpClock,

    /// <summary>Checks the log while it is written.</summary>
    Verify,

    /// <summary>Queries or exports the log while it is written.</summary>
    Read,
}
