namespace SimGraph.Simulation.Trace.Picture;

/// <summary>What can be said of a machine at any time.</summary>
internal enum MachineState
{
    /// <summary>It has no process.</summary>
    IsOff,

    /// <summary>It has one.</summary>
    Runs,

    /// <summary>Its process is paused.</summary>
    StandsStill,
}
