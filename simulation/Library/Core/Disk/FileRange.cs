namespace SimGraph.Simulation.Disk;

/// <summary>The bytes of a file from <paramref name="Start"/> to just before <paramref name="End"/>.</summary>
internal readonly record struct FileRange(long Start, long End);
