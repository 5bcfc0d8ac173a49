namespace SimGraph.Simulation.Trace;

/// <summary>What a task does at a site. It determines which faults can make a difference there.</summary>
internal enum SiteKind : byte
{
    Probe,
    NetworkCall,
    DiskRead,
    DiskChange,
}
