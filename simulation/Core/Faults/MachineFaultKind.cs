namespace SimGraph.Simulation.Faults;

/// <summary>What a script does to machines and the links between them. Values are part of the plan's choices.</summary>
public enum MachineFaultKind
{
    /// <summary>A machine is killed and restarts.</summary>
    Crash,

    /// <summary>A machine loses power and restarts.</summary>
    PowerLoss,

    /// <summary>A machine is stopped in order, wherever it is, and restarts.</summary>
    Stop,

    /// <summary>A machine is cut off from all others.</summary>
    CutOff,

    /// <summary>The link between two machines is cut.</summary>
    Partition,

    /// <summary>A machine stands still.</summary>
    Pause,

    /// <summary>A machine that may lose its disk does, and restarts. Another one just crashes.</summary>
    Wipe,

    /// <summary>The link between two machines is slow.</summary>
    Slow,

    /// <summary>The disk call that a machine began last fails. For faults at events, like the following kinds.</summary>
    FailedDiskCall,

    /// <summary>The disk call that a machine began last takes longer, by the duration.</summary>
    SlowDiskCall,

    /// <summary>All connections of a machine are reset.</summary>
    ResetConnections,
}
