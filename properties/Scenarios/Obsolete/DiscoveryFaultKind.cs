namespace SimGraph.Properties.Discovery;

/// <summary>Former names, which let existing regression tests compile. Use <see cref="Simulation.Faults.MachineFaultKind"/>.</summary>
public enum DiscoveryFaultKind
{
    Crash, PowerLoss, Restart, Pause, Wipe, Clone, ClockJump, ClockDrift, Isolate, Split, OneWayCut, NamesFail, NamesHang,
}
