namespace SimGraph.Simulation.Stops;

/// <summary>How far the run of a <see cref="StopPlan"/> has come.</summary>
internal enum StopPhase
{
    Running,
    Stopping,

    /// <summary>Pending calls end, and a further stop and start are tried. Nothing is delayed.</summary>
    Stopped,

    /// <summary>The main task alone reads the stored data.</summary>
    Auditing,
}
