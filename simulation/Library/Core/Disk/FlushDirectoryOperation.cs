using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

/// <summary>A folder flush. It covers the changes made before it started.</summary>
internal sealed class FlushDirectoryOperation(SimulatedDisk disk, string path) : DiskOperationWithAnswer<bool>(disk, path)
{
    private readonly long _mark = disk.Image.NamesMark;

    internal override DiskFaultKind Error => DiskFaultKind.FailedDirectoryFlush;

    protected override bool Apply()
    {
        DiskDirectory directory = Disk.Image.FindDirectory(Path)
            ?? throw new DiskException(DiskError.NotFound, Path, "there is no such folder to flush");
        if (Disk.Fails(this))
        {
            Disk.BeginFailedFlush();
            directory.FailFlush(_mark, Disk.Choose);
            throw new DiskException(
                DiskError.InputOutput, Path, "the folder could not be flushed: what is durable is unknown (simulated)");
        }

        if (Disk.Strikes(DiskFaultKind.IgnoredFlush, Path))
        {
            Disk.BeginFailedFlush();
            directory.FailFlush(_mark, SimulatedDisk.LoseAll);
        }
        else
        {
            directory.Flush(_mark);

            // The file systems of Linux also persist the new folders above it, and all that has happened beside them.
            Array.ForEach(Disk.Image.UnflushedNamesOf(Path), above => above.Folder.Flush(_mark));
        }

        Disk.Emit(TraceKind.Flush, 0, 0, Path, Stack);
        return true;
    }
}
