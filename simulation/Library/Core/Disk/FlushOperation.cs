using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

/// <summary>A file flush. It covers only the writes that completed before it started.</summary>
internal sealed class FlushOperation(SimulatedDisk disk, DiskInode inode, string path) : DiskOperationWithAnswer<bool>(disk, path)
{
    private readonly long _mark = inode.Mark;

    /// <summary>Null for the whole file.</summary>
    internal FileRange? Range { get; init; }

    internal override DiskFaultKind Error => DiskFaultKind.FailedFlush;

    internal override DiskInode? File => inode;

    protected override bool Apply()
    {
        Disk.Image.Close(inode);
        if (Disk.Fails(this))
        {
            Disk.BeginFailedFlush();
            inode.FailFlush(_mark, Disk.Choose, Range);
            throw new DiskException(
                DiskError.InputOutput, Path, "the flush failed: what was written since the last one may be lost (simulated)");
        }

        if (Disk.Strikes(DiskFaultKind.IgnoredFlush, Path))
        {
            Disk.BeginFailedFlush();
            inode.FailFlush(_mark, SimulatedDisk.LoseAll, Range);
        }
        else
        {
            inode.Flush(_mark, Range);
        }

        Disk.Emit(TraceKind.Flush, inode.Id, _mark, Path, Stack);
        return true;
    }
}
