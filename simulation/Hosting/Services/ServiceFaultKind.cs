namespace SimGraph.Hosting.Services;

/// <summary>What can happen to a service.</summary>
internal enum ServiceFaultKind
{
    Crash,
    PowerLoss,
    Stop,
    Pause,
    CutOff,

    /// <summary>Between it and the next service.</summary>
    Partition,
    DiskFull,
    DiskStall,
    ReadError,
    WriteError,
    FailedFlush,
    StatError,
    DnsFailure,
    DnsStall,
    DeadAddress,

    /// <summary>Flushes fail on all machines, and then all lose power.</summary>
    StorageOutage,

    /// <summary>Its command is started again on the same disk, like a second container on one volume. Later both are killed.</summary>
    SecondStart,
}
