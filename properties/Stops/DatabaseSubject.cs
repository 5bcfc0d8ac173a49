using SimGraph.Properties;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Lsm;

namespace SimGraph.Tests.Stops;

/// <summary>A component of the database. It keeps the strict promises, leaves no damaged tree, and its peers stop cleanly too.</summary>
internal abstract class DatabaseSubject : StopSubject
{
    public override bool IsStrict => true;

    // One task calls the stop several times concurrently, so it may be resumed during a change of the disk.
    public override MachineOptions MachineOptions { get; } = StrictMachines.Options with { ChangesAreAwaited = false };

    public override bool IsCausedByDisk(Exception? exception) =>
        exception is not null && (exception is DiskException or LsmStalledException || IsCausedByDisk(exception.InnerException));

    public override Task AuditDiskAsync(StopLab lab, IPlatform platform) => StoredTrees.RequireIntactAsync(lab, platform);

    public override Task EndAsync(StopLab lab) => lab.StopPeersAsync();
}
