using SimGraph.Runtime;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>One world of a series: a machine, its disk, and the program on it.</summary>
/// <param name="Disk">The initial content of the disk.</param>
/// <param name="Program">The program that the machine runs.</param>
internal sealed record WorldSetting(DiskSnapshot Disk, Func<IPlatform, CancellationToken, Task> Program)
{
    public DiskFaultOptions Faults { get; init; } = DiskFaultOptions.None;

    /// <summary>The crash that left the disk; null if there was none, or if it is not known.</summary>
    public DiskOrigin? Origin { get; init; }

    /// <summary>The number of crashes and disk failures that led to the disk's content.</summary>
    public long FaultsBefore { get; init; }

    /// <summary>Runs on the harness once the machine boots, and the world ends with it. If null, the world ends with the program.</summary>
    public Func<World, Machine, IPlatform, Task>? Script { get; init; }

    /// <summary>A world that checks what has survived a crash.</summary>
    public static WorldSetting Recovery(IStorageWorkload workload, CrashPoint point, Survivor survivor, long faultsBefore) =>
        new(survivor.Disk, (platform, stop) => workload.CheckAsync(platform, point.Expectation, stop))
        {
            Origin = new DiskOrigin(point, survivor),
            FaultsBefore = faultsBefore,
        };
}
