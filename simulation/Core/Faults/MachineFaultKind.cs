namespace SimGraph.Simulation.Faults;

/// <summary>The kinds of machine and link faults in a script. The values are part of the plan's choices.</summary>
public enum MachineFaultKind
{
    /// <summary>A machine is killed and restarts.</summary>
    Crash,

    /// <summary>A machine loses power and restarts.</summary>
    PowerLoss,

    /// <summary>A machine is stopped gracefully, whatever it is doing, and restarts.</summary>
    Stop,

    /// <summary>A machine is cut off from all others.</summary>
    CutOff,

    /// <summary>The link between two machines is cut.</summary>
    Partition,

    /// <summary>A machine is paused.</summary>
    Pause,

    /// <summary>A machine crashes and restarts, with an empty disk if it may lose its disk.</summary>
    Wipe,

    /// <summary>The link between two machines is slow.</summary>
    Slow,

    /// <summary>A machine's most recently started disk call fails. This and the following kinds are for triggered faults.</summary>
    FailedDiskCall,

    /// <summary>A machine's most recently started disk call is delayed by the fault's duration.</summary>
    SlowDiskCall,

    /// <summary>All connections of a machine are reset.</summary>
    ResetConnections,
}
