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

    /// <summary>
    /// The bound in docs/architecture.md, which holds for the default options and any load; null if it is not a fixed time. It is longer
    /// than <see cref="StopSubject.Bound"/> if the subject shortens a limit, or knows how long its own work takes.
    /// </summary>
    public virtual TimeSpan? PromisedBound => Bound;

    /// <summary>What that page says beside the bound, in Markdown. Subjects with the same bound and text share a row.</summary>
    public virtual string BoundNote => string.Empty;

    // One task calls the stop several times concurrently, so it may be resumed during a change of the disk.
    public override MachineOptions MachineOptions { get; } = StrictMachines.Options with { ChangesAreAwaited = false };

    public override bool IsCausedByDisk(Exception? exception) =>
        exception is not null && (exception is DiskException or LsmStalledException || IsCausedByDisk(exception.InnerException));

    public override Task AuditDiskAsync(StopLab lab, IPlatform platform) => StoredTrees.RequireIntactAsync(lab, platform);

    public override Task EndAsync(StopLab lab) => lab.StopPeersAsync();

    /// <summary>
    /// Whether the entry belongs to the scope of a component that reads from a node. A table belongs to that node, although the task of
    /// its first reader opens it. It is checked when the node has stopped.
    /// </summary>
    protected static bool IsOfReader(LedgerEntry entry, string scope) => entry.Kind != LedgerKind.FileHandle
        && (entry.Name.StartsWith(scope, StringComparison.Ordinal) || entry.CreatedBy.StartsWith(scope, StringComparison.Ordinal));
}
