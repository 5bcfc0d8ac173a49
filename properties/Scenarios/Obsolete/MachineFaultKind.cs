namespace SimGraph.Properties.Faults;

[Obsolete("Use SimGraph.Simulation.Faults.MachineFaultKind.")]
public enum MachineFaultKind
{
    Crash,
    PowerLoss,
    Stop,
    CutOff,
    Partition,
    Pause,
    Wipe,
    Slow,
}
