namespace SimGraph.Simulation.Disk;

/// <summary>A file or a folder.</summary>
internal abstract class DiskNode;
