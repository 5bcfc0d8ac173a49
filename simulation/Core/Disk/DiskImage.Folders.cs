using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

internal sealed partial class DiskImage
{
    /// <summary>Renames a folder or removes an empty one, for hosted programs. Durable immediately, like creating a folder.</summary>
    /// <param name="source">The folder.</param>
    /// <param name="target">The new path, which must not be inside the folder; null to remove the folder.</param>
    internal void MoveDirectory(string source, string? target)
    {
        DiskDirectory moved = FindDirectory(source) ?? throw new DiskException(DiskError.NotFound, source, "the folder does not exist");
        DiskDirectory from = FindDirectory(DiskPath.DirectoryOf(source))!;
        if (target is null)
        {
            if (moved.Visible.Count > 0)
            {
                throw new DiskException(DiskError.AlreadyExists, source, "the folder is not empty");
            }

            // Files that were moved out of it must keep a name after a power loss.
            moved.Flush(_sequence);
        }
        else
        {
            DiskDirectory to = FindDirectory(DiskPath.DirectoryOf(target))
                ?? throw new DiskException(DiskError.NotFound, target, "the folder does not exist");
            if (to.Visible.ContainsKey(DiskPath.NameOf(target)))
            {
                throw new DiskException(DiskError.AlreadyExists, target, "that name exists");
            }

            to.Change(new UnflushedName(++_sequence, Removed: null, DiskPath.NameOf(target), moved, Rename: null));
            to.Flush(_sequence);
        }

        from.Change(new UnflushedName(++_sequence, DiskPath.NameOf(source), Added: null, Node: null, Rename: null));
        from.Flush(_sequence);
    }
}
