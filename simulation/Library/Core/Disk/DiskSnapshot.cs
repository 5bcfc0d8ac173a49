// A disk at one moment, detached from its machine. The state after a crash or power loss at that moment can be derived from it repeatedly,
// with different decisions each time, without repeating the run. Forks share pages copy-on-write, so a snapshot per disk operation is
// cheap.

namespace SimGraph.Simulation.Disk;

/// <summary>An immutable disk state, with the calls that were in flight.</summary>
internal sealed class DiskSnapshot
{
    private readonly List<InFlightChange> _inFlight;

    internal DiskSnapshot(DiskImage image, List<InFlightChange> inFlight)
    {
        Image = image;
        _inFlight = inFlight;
        Pending = inFlight.Count + image.UnflushedChanges();
    }

    /// <summary>A disk on which nothing was ever written.</summary>
    public static DiskSnapshot Empty { get; } = new(new DiskImage(), []);

    /// <summary>The number of changes that a power loss at this point could undo or complete.</summary>
    public int Pending { get; }

    /// <summary>Paths of all files, in ordinal order within each folder.</summary>
    public IReadOnlyList<string> Files => Image.Files().ConvertAll(static file => file.Path);

    internal DiskImage Image { get; }

    /// <summary>Returns the disk as it is after the process ends at this point, with or without power loss.</summary>
    /// <param name="losesPower">False for a process that is killed: everything that was written stays visible, flushed or not.</param>
    /// <param name="choose">
    /// Decides what survives; 0 is always the mildest outcome. It receives the same choice names that <see cref="SimulatedDisk"/> uses.
    /// </param>
    public DiskSnapshot After(bool losesPower, DiskChooser choose)
    {
        DiskChooser unlessCertain = (what, bound) => bound == 1 ? 0 : choose(what, bound);
        DiskImage image = Image.Fork(out DiskCopies copies);
        foreach (InFlightChange change in _inFlight)
        {
            change.Orphaned(image, copies, unlessCertain);
        }

        if (losesPower)
        {
            image.LosePower(unlessCertain);
        }
        else
        {
            image.EndProcess();
        }

        return new DiskSnapshot(image, []);
    }

    /// <summary>Returns the disk with one durable bit flipped; null if there is no such file or byte.</summary>
    public DiskSnapshot? WithFlippedBit(string path, long offset, int bit)
    {
        DiskImage image = Image.Fork(out _);
        return image.Find(path)?.FlipBit(offset, bit) == true ? new DiskSnapshot(image, []) : null;
    }

    /// <summary>Returns the durable length of a file; 0 if the file does not exist.</summary>
    public long DurableBytesOf(string path) => Image.Find(path)?.Durable.Length ?? 0;

    /// <summary>Hashes the durable names and bytes, which after a power loss are the entire state.</summary>
    public UInt128 Digest() => Image.Digest();
}
