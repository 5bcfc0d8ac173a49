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

    /// <summary>Returns the changes that must be durable before a path is sure to lead to its folder.</summary>
    internal NameMark[] UnflushedNamesOf(string folder)
    {
        List<NameMark> marks = [];
        DiskDirectory? above = _root;
        foreach (string name in folder.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            marks.AddRange((above?.Unflushed ?? []).Where(change => change.Added == name).TakeLast(1)
                .Select(change => new NameMark(above!, change.Sequence)));
            above = above?.Visible.GetValueOrDefault(name) as DiskDirectory;
        }

        return [.. marks];
    }

    /// <summary>Lets the mode that a node has just got become durable like a change of its name.</summary>
    internal void NoteMode(DiskNode node, DiskDirectory folder, int? former)
    {
        ModeChanges modes = node.ModeChanges ??= new() { Durable = former };
        folder.Change(new UnflushedName(++_sequence, Removed: null, Added: null, node, Rename: null) { Mode = node.Mode });
        modes.Latest = new(folder, _sequence);
    }

    /// <summary>Renames a folder or removes an empty one, for unmodified programs.</summary>
    /// <param name="source">The folder.</param>
    /// <param name="target">The new path, which must not be inside the folder; null to remove the folder.</param>
    /// <param name="isDurable">False if the change needs a flush, as that of a file does.</param>
    internal void MoveDirectory(string source, string? target, bool isDurable = true)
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
            NameMark[] emptying = moved.Unflushed is [.., var last] ? [new(moved, last.Sequence)] : [];
            from.Change(new(++_sequence, DiskPath.NameOf(source), Added: null, Node: null, Rename: null)
            {
                IsOfFolder = true,
                Needs = emptying,
            });
        }
        else
        {
            DiskDirectory to = FindDirectory(DiskPath.DirectoryOf(target))
                ?? throw new DiskException(DiskError.NotFound, target, "the folder does not exist");
            if (to.Visible.ContainsKey(DiskPath.NameOf(target)))
            {
                throw new DiskException(DiskError.AlreadyExists, target, "that name exists");
            }

            MoveName(moved, source, target, isAtomic: true);
        }

        (isDurable ? from : null)?.Flush(_sequence);
    }

    // A node that moves to a new folder would be lost with that folder's name.
    private void MoveName(DiskNode node, string source, string target, bool isAtomic)
    {
        DiskDirectory from = FindDirectory(DiskPath.DirectoryOf(source))!, to = FindDirectory(DiskPath.DirectoryOf(target))!;
        var change = new UnflushedName(++_sequence, DiskPath.NameOf(source), DiskPath.NameOf(target), node, Rename: null)
        {
            IsOfFolder = node is DiskDirectory,
        };
        if (from == to)
        {
            from.Change(change);
            return;
        }

        var rename = new RenameAcrossFolders(to, change.Sequence) { Source = isAtomic ? from : null };
        to.Change(change with { Removed = null, Rename = rename, Needs = UnflushedNamesOf(DiskPath.DirectoryOf(target)) });
        from.Change(change with { Sequence = ++_sequence, Added = null, Node = null, Rename = rename });
    }

    // The visible folders come first, and then those that a power loss could bring back.
    private List<DiskDirectory> PossibleFolders()
    {
        List<DiskDirectory> folders = [];
        Collect(_root, folders);
        if (folders.Exists(static one => one.Unflushed.Any(static change => change.IsOfFolder)))
        {
            HashSet<DiskDirectory> known = [.. folders];
            for (int index = 0; index < folders.Count; index++)
            {
                folders.AddRange(folders[index].PossibleFolders().Where(known.Add));
            }
        }

        return folders;
    }
}
