using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

internal sealed class ReadOperation(SimulatedDisk disk, DiskInode inode, string path, long offset, Memory<byte> buffer)
    : DiskOperationWithAnswer<int>(disk, path)
{
    internal override DiskFaultKind Error => DiskFaultKind.ReadError;

    internal override bool OnlyReads => true;

    internal override DiskInode? HeldFile => inode;

    protected override int Apply()
    {
        Disk.Image.Close(inode);
        if (Disk.Fails(this))
        {
            throw new DiskException(DiskError.InputOutput, Path, $"{buffer.Length} bytes at {offset} could not be read (simulated)");
        }

        Rot();
        int count = inode.Visible.Read(offset, buffer.Span);
        Disk.Emit(TraceKind.Read, offset, count, Path);
        return count;
    }

    // Only durable bytes can rot. Rot is injected on read, because it has no effect until then.
    private void Rot()
    {
        long end = Math.Min(Math.Min(inode.Durable.Length, inode.Visible.Length), offset + buffer.Length);
        if (offset < end && Disk.Strikes(DiskFaultKind.BitRot, Path))
        {
            uint place = Disk.Choose("disk.bit-rot.byte", (uint)(end - offset));
            inode.FlipBit(offset + place, (int)Disk.Choose("disk.bit-rot.bit", 8));
        }
    }
}
