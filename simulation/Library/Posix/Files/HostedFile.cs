using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

/// <summary>An open file or folder on the machine's simulated disk.</summary>
/// <param name="path">The path on the simulated disk.</param>
/// <param name="file">Null for a folder.</param>
/// <param name="inode">Identifies the file across renames; null for a folder.</param>
internal sealed class HostedFile(string path, IFile? file, DiskInode? inode) : SeekableFile
{
    public string Path { get; set; } = path;

    public IFile? File => file;

    public DiskInode? Inode => inode;

    public override long Length => inode?.Visible.Length ?? 0;

    public override object Identity => (object?)inode ?? Path;

    /// <summary>O_SYNC: each write is flushed.</summary>
    public bool WritesThrough { get; init; }

    /// <summary>The errno that has cut the last write short, and fails the next one; otherwise 0.</summary>
    public int DeferredError { get; set; }

    /// <summary>The names of a folder when the program began to list it.</summary>
    public List<string>? Listing { get; set; }

    /// <summary>
    /// Whether a flush has made the directory entry durable. .NET cannot flush a folder, and ext4, XFS and Btrfs persist the entry of a new
    /// file when the file is flushed.
    /// </summary>
    public bool HasDurableName { get; set; }

    public override async ValueTask<int> CloseAsync()
    {
        await (file?.DisposeAsync() ?? default);
        return 0;
    }
}
