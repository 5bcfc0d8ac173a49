using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

/// <summary>A call that reads or changes names: open, exists, rename, delete, list, create folder.</summary>
/// <param name="disk">The disk.</param>
/// <param name="path">Used only in messages.</param>
/// <param name="changes">Whether the call can still take effect if its process ends first.</param>
/// <param name="apply">Performs the call.</param>
internal sealed class NameOperation<T>(
    SimulatedDisk disk, string path, bool changes, Func<DiskImage, T> apply) : DiskOperationWithAnswer<T>(disk, path)
{
    internal override DiskFaultKind Error => DiskFaultKind.MetadataError;

    internal override bool OnlyReads => !changes;

    internal override InFlightChange? Change(DiskCopies? copies) => changes ? new InFlightNames(image => apply(image)) : null;

    protected override T Apply()
    {
        if (Disk.Fails(this))
        {
            throw new DiskException(DiskError.InputOutput, Path, "the device failed to read or change names (simulated)");
        }

        return apply(Disk.Image);
    }
}
