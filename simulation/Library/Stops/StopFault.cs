namespace SimGraph.Simulation.Stops;

/// <summary>The fault that is injected around a stop.</summary>
internal enum StopFault
{
    None,

    /// <summary>All traffic to and from the machine is silently dropped.</summary>
    Partition,

    /// <summary>Outgoing traffic is lost; incoming traffic still arrives.</summary>
    Mute,

    /// <summary>Every other machine is paused: their kernels accept bytes, but no process reads them.</summary>
    SilentPeers,

    /// <summary>Every other machine is killed: connections are reset.</summary>
    DeadPeers,

    /// <summary>The links are so slow that large messages stay in flight for a long time.</summary>
    SlowLinks,

    /// <summary>Connections are refused, hang, stall and break at random.</summary>
    BadNetwork,

    /// <summary>Some ports are in use, so that a start must release what it has opened so far.</summary>
    TakenPorts,

    /// <summary>The waiting accept of each listener fails.</summary>
    FailedAccept,

    /// <summary>Every disk call is slow.</summary>
    SlowDisk,

    /// <summary>The disk hangs for a while, possibly longer than any stop waits.</summary>
    HungDisk,

    /// <summary>The next flush of a file fails.</summary>
    FailedFlush,

    /// <summary>The next write fails.</summary>
    FailedWrite,

    /// <summary>The disk is full.</summary>
    FullDisk,

    /// <summary>One of the first disk calls fails, so that a start must release what it has opened so far.</summary>
    FailedStart,

    /// <summary>A further machine connects to each listener, and then neither sends nor reads.</summary>
    SilentClient,

    /// <summary>The peers are down from the beginning, so that a start must release what it has opened so far.</summary>
    AbsentPeers,
}
