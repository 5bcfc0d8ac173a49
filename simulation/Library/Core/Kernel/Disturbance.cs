namespace SimGraph.Simulation.Kernel;

/// <summary>What one of the <see cref="Disturbances"/> may have held up.</summary>
internal enum Disturbance
{
    /// <summary>Only work that heartbeats need not wait for: reads of the disk, or code at a chance point.</summary>
    OfBackground,

    /// <summary>Anything in the process.</summary>
    OfProcess,
}
