using Microsoft.Win32.SafeHandles;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Model.Channel;

/// <summary>Asks a run that succeeds to copy a folder of its last machine to the real file system.</summary>
/// <param name="Path">The folder, as the machine's program sees it.</param>
/// <param name="Destination">A real folder that does not exist yet.</param>
internal sealed record DiskExport(string Path, string Destination)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public void Write(DiskImage disk) => Write(disk.FindDirectory(MachineFiles.PathOf(Path))!, Destination);

    private static void Write(DiskNode node, string path)
    {
        if (node.LinkTarget is { } target)
        {
            File.CreateSymbolicLink(path, target);
            return;
        }

        if (node is DiskDirectory folder)
        {
            Directory.CreateDirectory(path);
            foreach ((string name, DiskNode entry) in folder.Visible)
            {
                Write(entry, System.IO.Path.Join(path, MachineFiles.Decode(name)));
            }
        }
        else
        {
            WriteSparse(((DiskInode)node).Visible, path);
        }

        if (OperatingSystem.IsLinux())
        {
            File.SetUnixFileMode(path, (UnixFileMode)(node.Mode ?? 0) | OwnerOnly | (node is DiskDirectory ? UnixFileMode.UserExecute : 0));
        }
    }

    private static void WriteSparse(SparseBytes content, string path)
    {
        using SafeFileHandle file = File.OpenHandle(path, FileMode.CreateNew, FileAccess.Write);
        Span<byte> block = stackalloc byte[4 * SparseBytes.PageBytes];
        for (long offset = 0; offset < content.Length; offset += block.Length)
        {
            Span<byte> bytes = block[..content.Read(offset, block)];
            if (bytes.ContainsAnyExcept((byte)0))
            {
                RandomAccess.Write(file, bytes, offset);
            }
        }

        RandomAccess.SetLength(file, content.Length);
    }
}
