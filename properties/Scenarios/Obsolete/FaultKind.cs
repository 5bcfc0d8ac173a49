namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Former names, which let existing regression tests compile. Use <see cref="Simulation.Faults.MachineFaultKind"/>.</summary>
public enum FaultKind
{
    Crash, PowerLoss, PowerLossOfAll, GracefulRestart, Pause, Isolate, CutFromPeers, OneWayCut, Split, Clog, ClockJump, ClockDrift,
    DiskFull, FailedFlush, StopOnHungDisk, StopWhileStarting, Suspend, StartTwice, FailingDevice, NamesFail, FailedDiskCall, SlowDiskCall,
    ResetConnections,
}
