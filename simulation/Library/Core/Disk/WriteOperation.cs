using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

internal sealed class WriteOperation(SimulatedDisk disk, DiskInode inode, string path, long offset, ReadOnlyMemory<byte> buffer)
    : DiskOperationWithAnswer<bool>(disk, path)
{
    private const int SectorBytes = SurvivingChanges.SectorBytes;

    internal override DiskFaultKind Error => DiskFaultKind.WriteError;

    internal override DiskInode? File => inode;

    internal override bool ChangesFile => true;

    internal override InFlightChange? Change(DiskCopies? copies) =>
        copies is null ? new InFlightWrite(inode, Path, offset, buffer)
        : copies.Of(inode) is { } copy ? new InFlightWrite(copy, Path, offset, buffer.ToArray())
        : null;

    protected override bool Apply()
    {
        try
        {
            if (Disk.Fails(this))
            {
                int written = (int)Disk.Choose("disk.write-error.written", (uint)buffer.Length + 1);
                Disk.Image.Write(inode, Path, offset, buffer.Span[..written]);
                throw new DiskException(
                    DiskError.InputOutput, Path, $"{buffer.Length} bytes at {offset} could not be written completely (simulated)");
            }

            Disk.FillIfStruck(Path);
            if (!TryMisdirect())
            {
                Disk.Image.Write(inode, Path, offset, buffer.Span);
            }

            Disk.EmitWrite(offset, buffer.Span, Path, Stack);
            return true;
        }
        finally
        {
            Disk.Image.Close(inode);
        }
    }

    // The device writes the sectors to another existing location. The file grows as requested, but the intended range keeps its previous
    // contents: zeros or old bytes.
    private bool TryMisdirect()
    {
        if (buffer.IsEmpty || !Disk.Strikes(DiskFaultKind.MisdirectedWrite, Path))
        {
            return false;
        }

        var places = new List<(string Path, DiskInode Inode, long Sectors)>();
        foreach ((string otherPath, DiskInode other) in Disk.Image.Files())
        {
            // Count the sectors at which the write fits, with the same offset within the sector.
            long room = other.Visible.Length - (offset % SectorBytes) - buffer.Length;
            if (room >= 0)
            {
                places.Add((otherPath, other, 1 + (room / SectorBytes)));
            }
        }

        if (places.Count == 0)
        {
            return false;
        }

        (string targetPath, DiskInode target, long sectors) = places[(int)Disk.Choose("disk.misdirected.file", (uint)places.Count)];
        long sector = Disk.Choose("disk.misdirected.sector", (uint)Math.Min(sectors, uint.MaxValue));
        long targetOffset = (sector * SectorBytes) + (offset % SectorBytes);
        if (target == inode && targetOffset == offset)
        {
            return false;
        }

        long end = offset + buffer.Length;
        if (end > inode.Visible.Length)
        {
            Disk.Image.SetLength(inode, Path, end);
        }

        Disk.Image.Write(target, targetPath, targetOffset, buffer.Span);
        return true;
    }
}
