namespace SimGraph.Simulation.Trace.Picture;

/// <summary>The state of a machine's process.</summary>
internal enum MachineState
{
    Off,

    Running,

    Paused,
}
