using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Linux.Files;

/// <summary>An open file or folder on the machine's simulated disk.</summary>
/// <param name="path">The path on the simulated disk.</param>
/// <param name="file">Null for a folder.</param>
/// <param name="inode">Identifies the file across renames; null for a folder.</param>
internal sealed class HostedFile(string path, IFile? file, DiskInode? inode) : OpenFile
{
    public string Path => path;

    public IFile? File => file;

    public DiskInode? Inode => inode;

    public bool IsReadable { get; init; } = true;

    public bool IsWritable { get; init; }

    /// <summary>O_SYNC: each write is flushed.</summary>
    public bool WritesThrough { get; init; }

    /// <summary>The flags of <c>open</c>; null unless the program has called the C library itself.</summary>
    public int? LibcFlags { get; set; }

    public long Position { get; set; }

    /// <summary>
    /// Whether a flush has made the directory entry durable. .NET cannot flush a folder, and ext4, XFS and Btrfs persist the entry of a new
    /// file when the file is flushed.
    /// </summary>
    public bool HasDurableName { get; set; }
}
