using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

/// <content>Copies, replaces and deletes whole folders. Every change is durable, with the earlier ones of the same folder.</content>
internal sealed partial class DiskImage
{
    /// <summary>Returns a copy that belongs to no disk, and shares pages copy-on-write. A missing folder is empty.</summary>
    internal DiskDirectory CopyOf(string folder) =>
        (DiskDirectory)Duplicate(FindDirectory(folder) ?? new DiskDirectory(), takesSpace: false);

    internal void Replace(string folder, DiskDirectory content)
    {
        DiskDirectory target = _root;
        foreach (string name in folder.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            if (target.Visible.GetValueOrDefault(name) is not DiskDirectory inner)
            {
                Erase(target, name);
                Add(target, name, inner = new DiskDirectory());
            }

            target = inner;
        }

        Empty(target);
        foreach ((string name, DiskNode node) in content.Visible)
        {
            Add(target, name, Duplicate(node, takesSpace: true));
        }
    }

    /// <summary>Returns false if there is no such file or folder.</summary>
    internal bool Erase(string path) => FindDirectory(DiskPath.DirectoryOf(path)) is { } parent && Erase(parent, DiskPath.NameOf(path));

    private bool Erase(DiskDirectory parent, string name)
    {
        if (!parent.Visible.TryGetValue(name, out DiskNode? node))
        {
            return false;
        }

        if (node is DiskInode file)
        {
            Unlink(file);
        }
        else
        {
            Empty((DiskDirectory)node);
        }

        parent.Change(new UnflushedName(++_sequence, name, Added: null, Node: null, Rename: null));
        parent.Flush(_sequence);
        return true;
    }

    private void Empty(DiskDirectory folder) => folder.Visible.Keys.ToList().ForEach(name => Erase(folder, name));

    private void Add(DiskDirectory parent, string name, DiskNode node)
    {
        parent.Change(new UnflushedName(++_sequence, Removed: null, name, node, Rename: null));
        parent.Flush(_sequence);
    }

    private DiskNode Duplicate(DiskNode original, bool takesSpace)
    {
        DiskNode copy;
        if (original is DiskInode file)
        {
            var inode = new DiskInode(++_nextInode) { Links = 1, SpecialType = file.SpecialType };
            inode.Visible.CopyFrom(file.Visible);
            inode.Durable.CopyFrom(file.Visible);
            _pagesUsed += takesSpace ? file.Visible.PagesHeld : 0;
            copy = inode;
        }
        else
        {
            var source = (DiskDirectory)original;
            var folder = new DiskDirectory { IsVolume = source.IsVolume };
            foreach ((string name, DiskNode node) in source.Visible)
            {
                Add(folder, name, Duplicate(node, takesSpace));
            }

            copy = folder;
        }

        (copy.WrittenAt, copy.AccessedAt, copy.ChangedAt) = (original.WrittenAt, original.AccessedAt, original.ChangedAt);
        (copy.Mode, copy.Owner, copy.LinkTarget) = (original.Mode, original.Owner, original.LinkTarget);
        return copy;
    }
}
