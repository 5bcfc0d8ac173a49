using SimGraph.Simulation.Disk;

namespace SimGraph.Properties.Storage;

/// <summary>A moment at which the power may fail.</summary>
/// <param name="Number">The number of the disk operation that is about to take effect, starting at 1.</param>
/// <param name="Disk">The disk at that moment.</param>
/// <param name="Expectation">The content that a recovery must find.</param>
internal sealed record CrashPoint(int Number, DiskSnapshot Disk, object Expectation)
{
    /// <summary>Its position among all crash points of the series, which is the same in each execution of a run.</summary>
    public long Id { get; init; }

    /// <summary>The number of its world.</summary>
    public long World { get; init; }

    /// <summary>The origin of the disk with which its world began, if that is known.</summary>
    public DiskOrigin? Origin { get; init; }
}
