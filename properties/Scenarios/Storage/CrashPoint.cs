using SimGraph.Simulation.Disk;

namespace SimGraph.Properties.Storage;

/// <summary>A moment at which the power may fail.</summary>
/// <param name="Number">The number of the disk operation that is about to take effect, starting at 1.</param>
/// <param name="Disk">The disk at that moment.</param>
/// <param name="Expectation">The content that a recovery must find.</param>
internal sealed record CrashPoint(int Number, DiskSnapshot Disk, object Expectation);
