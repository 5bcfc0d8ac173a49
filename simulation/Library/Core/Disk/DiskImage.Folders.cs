using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

internal sealed partial class DiskImage
{
    /// <summary>Creates a file with durable content, whose pages it shares copy-on-write. Its name is not flushed.</summary>
    internal DiskInode AddFile(string path, SparseBytes content)
    {
        if (content.PagesHeld > PagesFree)
        {
            throw new DiskException(DiskError.Full, path, "the file could not be created: no space is left");
        }

        DiskInode file = Open(path, FileOpenMode.CreateNew);
        file.Visible.CopyFrom(content);
        file.Durable.CopyFrom(content);
        _pagesUsed += content.PagesHeld;
        Close(file);
        return file;
    }

    /// <summary>Gives a file a further name, which is durable after a flush of its folder.</summary>
    internal void Link(string source, string target)
    {
        DiskInode file = Find(source) ?? throw new DiskException(DiskError.NotFound, source, "there is no such file");
        DiskDirectory to = FindDirectory(DiskPath.DirectoryOf(target))
            ?? throw new DiskException(DiskError.NotFound, target, "the folder does not exist");
        if (to.Visible.ContainsKey(DiskPath.NameOf(target)))
        {
            throw new DiskException(DiskError.AlreadyExists, target, "that name exists");
        }

        to.Change(new UnflushedName(++_sequence, Removed: null, DiskPath.NameOf(target), file, Rename: null));
        file.Links++;
    }

    internal List<string> FoldersWithUnflushedNames()
    {
        List<(string Path, DiskDirectory Folder)> all = [(string.Empty, _root)];
        for (int i = 0; i < all.Count; i++)
        {
            (string path, DiskDirectory folder) = all[i];
            all.AddRange(folder.Visible.Where(static entry => entry.Value is DiskDirectory)
                .Select(entry => (DiskPath.Join(path, entry.Key), (DiskDirectory)entry.Value)));
        }

        return [.. all.Where(static one => one.Folder.Unflushed.Count > 0).Select(static one => one.Path)];
    }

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
