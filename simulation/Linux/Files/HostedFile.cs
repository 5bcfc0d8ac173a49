using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Linux.Files;

/// <summary>An open file or folder on the machine's simulated disk.</summary>
/// <param name="program">The program that has opened it.</param>
/// <param name="path">The path on the simulated disk.</param>
/// <param name="file">Null for a folder.</param>
/// <param name="inode">Identifies the file across renames; null for a folder.</param>
internal sealed class HostedFile(MachineProgram program, string path, IFile? file, DiskInode? inode) : OpenFile
{
    public string Path => path;

    public IFile? File => file;

    public DiskInode? Inode => inode;

    public bool IsReadable { get; init; } = true;

    public bool IsWritable { get; init; }

    /// <summary>O_SYNC: each write is flushed.</summary>
    public bool WritesThrough { get; init; }

    /// <summary>The flags of <c>open</c>; null if the .NET framework has opened the file.</summary>
    public int? LibcFlags { get; set; }

    public bool Appends => (LibcFlags & OpenFlags.Append) > 0;

    /// <summary>The errno that has cut the last write short, and fails the next one; otherwise 0.</summary>
    public int DeferredError { get; set; }

    public long Position { get; set; }

    /// <summary>
    /// Whether a flush has made the directory entry durable. .NET cannot flush a folder, and ext4, XFS and Btrfs persist the entry of a new
    /// file when the file is flushed.
    /// </summary>
    public bool HasDurableName { get; set; }

    public override async ValueTask<int> CloseAsync()
    {
        program.Shared.Locks.Release(this);
        await (file?.DisposeAsync() ?? default);
        return 0;
    }
}
