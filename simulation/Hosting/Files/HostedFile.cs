using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Files;

/// <summary>An open file, or a folder, of the machine's simulated disk.</summary>
/// <param name="path">On the simulated disk.</param>
/// <param name="file">Null for a folder.</param>
/// <param name="inode">The file whatever its name is by now; null for a folder.</param>
internal sealed class HostedFile(string path, IFile? file, DiskInode? inode)
{
    public string Path => path;

    public IFile? File => file;

    public DiskInode? Inode => inode;

    /// <summary>Its descriptor and its mapped views. The last of them closes the file.</summary>
    public int References { get; set; } = 1;

    /// <summary>O_SYNC: each write is flushed.</summary>
    public bool WritesThrough { get; init; }

    public long Position { get; set; }

    /// <summary>
    /// Whether a flush has made its name durable. .NET cannot flush a folder, and ext4, XFS and Btrfs write the name of a new file with
    /// it.
    /// </summary>
    public bool HasDurableName { get; set; }
}
