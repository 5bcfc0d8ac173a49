using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

internal sealed class SetLengthOperation(SimulatedDisk disk, DiskInode inode, string path, long length) : DiskOperationWithAnswer<bool>(
    disk, path)
{
    internal override DiskFaultKind Error => DiskFaultKind.WriteError;

    internal override DiskInode? File => inode;

    internal override bool ChangesFile => true;

    internal override InFlightChange? Change(DiskCopies? copies) =>
        (copies is null ? inode : copies.Of(inode)) is { } target ? new InFlightLength(target, Path, length) : null;

    protected override bool Apply()
    {
        try
        {
            if (Disk.Fails(this))
            {
                throw new DiskException(DiskError.InputOutput, Path, $"the length could not be set to {length} (simulated)");
            }

            Disk.Image.SetLength(inode, Path, length);
            Disk.Emit(TraceKind.Write, length, -1, Path, Stack);
            return true;
        }
        finally
        {
            Disk.Image.Close(inode);
        }
    }
}
