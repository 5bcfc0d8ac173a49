namespace SimGraph.Simulation.Reports.Export;

/// <summary>A row of a trace viewer. The format calls the machine a process, and the row a thread.</summary>
internal readonly record struct Track(string Machine, string Name);
