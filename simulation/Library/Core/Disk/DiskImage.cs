// The storage of one machine, without time, tasks or spontaneous faults: a tree of folders and files, each with a visible and a durable
// state. It outlives processes. The caller's chooser decides what power loss destroys, so the model needs no simulator and can be tested on
// its own.

using System.IO.Hashing;
using System.Runtime.InteropServices;
using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

/// <summary>Folders and files as a process sees them, and as the device holds them.</summary>
internal sealed partial class DiskImage
{
    private readonly DiskDirectory _root;
    private long _nextInode;
    private long _sequence;
    private long _pagesUsed;

    internal DiskImage()
    {
        _root = new DiskDirectory();
    }

    private DiskImage(DiskImage original, Dictionary<DiskNode, DiskNode> copies)
    {
        original._root.Fork(copies);
        var renames = new Dictionary<RenameAcrossFolders, RenameAcrossFolders>(ReferenceEqualityComparer.Instance);
        foreach (DiskNode node in copies.Keys)
        {
            (node as DiskDirectory)?.FillFork(copies, renames);
        }

        _root = (DiskDirectory)copies[original._root];
        _nextInode = original._nextInode;
        _sequence = original._sequence;
        _pagesUsed = original._pagesUsed;
        CapacityBytes = original.CapacityBytes;
        IsFull = original.IsFull;
        HasFailedFlush = original.HasFailedFlush;
        ReordersNames = original.ReordersNames;
        MemoryFolder = original.MemoryFolder;
    }

    internal long CapacityBytes { get; set; } = long.MaxValue;

    /// <summary>While true nothing that needs space succeeds.</summary>
    internal bool IsFull { get; set; }

    /// <summary>True from a failed flush until power loss: readers may see data that no later flush makes durable.</summary>
    internal bool HasFailedFlush { get; set; }

    /// <summary>Whether a power loss may undo a change of a name, and keep later changes of other names in the same folder.</summary>
    internal bool ReordersNames { get; set; }

    /// <summary>The folder whose content no power loss leaves, such as /dev/shm. Nothing moves between it and the others.</summary>
    internal string? MemoryFolder { get; set; }

    /// <summary>Bytes used by files, rounded up to full pages.</summary>
    internal long BytesUsed => _pagesUsed * SparseBytes.PageBytes;

    internal long BytesFree => PagesFree * SparseBytes.PageBytes;

    /// <summary>The sequence number of the latest name change.</summary>
    internal long NamesMark => _sequence;

    private long PagesFree => IsFull ? 0 : Math.Max(0, (CapacityBytes / SparseBytes.PageBytes) - _pagesUsed);

    /// <summary>Creates an independent copy of the disk. It allocates a few objects per file and copies no file data.</summary>
    internal DiskImage Fork(out DiskCopies copies)
    {
        var nodes = new Dictionary<DiskNode, DiskNode>(ReferenceEqualityComparer.Instance);
        var fork = new DiskImage(this, nodes);
        copies = new DiskCopies(nodes);
        return fork;
    }

    internal DiskInode? Find(string path) =>
        FindDirectory(DiskPath.DirectoryOf(path)) is { } directory
            ? directory.Visible.GetValueOrDefault(DiskPath.NameOf(path)) as DiskInode
            : null;

    internal DiskDirectory? FindDirectory(string path)
    {
        DiskDirectory? directory = _root;
        if (path.Length > 0)
        {
            foreach (string name in path.Split('/'))
            {
                directory = directory.Visible.GetValueOrDefault(name) as DiskDirectory;
                if (directory is null)
                {
                    return null;
                }
            }
        }

        return directory;
    }

    /// <param name="source">The file.</param>
    /// <param name="target">Its new path.</param>
    /// <param name="isAtomic">Whether a power loss leaves only one of its names, even if they are in two folders.</param>
    internal void Rename(string source, string target, bool isAtomic = false)
    {
        DiskDirectory from = FindDirectory(DiskPath.DirectoryOf(source))
            ?? throw new DiskException(DiskError.NotFound, source, "the folder does not exist");
        string oldName = DiskPath.NameOf(source);
        if (from.Visible.GetValueOrDefault(oldName) is not DiskInode inode)
        {
            throw new DiskException(DiskError.NotFound, source, "there is no such file");
        }

        DiskDirectory to = FindDirectory(DiskPath.DirectoryOf(target))
            ?? throw new DiskException(DiskError.NotFound, target, "the folder does not exist");
        string newName = DiskPath.NameOf(target);
        DiskNode? replaced = to.Visible.GetValueOrDefault(newName);
        if (replaced is DiskDirectory)
        {
            throw new DiskException(DiskError.AlreadyExists, target, "a folder of that name exists");
        }

        if (replaced == inode)
        {
            return;
        }

        MoveName(inode, source, target, isAtomic);
        if (replaced is DiskInode old)
        {
            Unlink(old);
        }
    }

    internal void Delete(string path)
    {
        DiskDirectory? directory = FindDirectory(DiskPath.DirectoryOf(path));
        string name = DiskPath.NameOf(path);
        if (directory?.Visible.GetValueOrDefault(name) is DiskInode inode)
        {
            directory.Change(new UnflushedName(++_sequence, name, Added: null, Node: null, Rename: null));
            Unlink(inode);
        }
    }

    internal List<string> List(string path)
    {
        var names = new List<string>();
        if (FindDirectory(path) is { } directory)
        {
            // The folder keeps its names in ordinal order.
            foreach ((string name, DiskNode node) in directory.Visible)
            {
                if (node is DiskInode)
                {
                    names.Add(name);
                }
            }
        }

        return names;
    }

    /// <summary>
    /// Durably creates the folder and its ancestors. As in a journal, this also flushes pending changes in each folder that gains an entry.
    /// </summary>
    /// <param name="path">The folder.</param>
    /// <param name="isDurable">False if the new names need a flush, as those of files do.</param>
    internal void CreateDirectory(string path, bool isDurable = true)
    {
        DiskDirectory directory = _root;
        string above = string.Empty;
        foreach (string name in path.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            above = DiskPath.Join(above, name);
            DiskNode? node = directory.Visible.GetValueOrDefault(name);
            if (node is DiskInode)
            {
                throw new DiskException(DiskError.AlreadyExists, above, "the folder cannot be created: a file of that name exists");
            }

            if (node is not DiskDirectory inner)
            {
                if (PagesFree == 0)
                {
                    throw new DiskException(DiskError.Full, above, "the folder could not be created: no space is left");
                }

                inner = new DiskDirectory();
                directory.Change(new UnflushedName(++_sequence, Removed: null, name, inner, Rename: null) { IsOfFolder = true });
                (isDurable ? directory : null)?.Flush(_sequence);
            }

            directory = inner;
        }
    }

    /// <summary>Writes the longest prefix that fits.</summary>
    /// <exception cref="DiskException">Not all bytes fit.</exception>
    internal void Write(DiskInode inode, string path, long offset, ReadOnlySpan<byte> bytes)
    {
        if (offset > SparseBytes.LengthMax - bytes.Length)
        {
            throw new DiskException(
                DiskError.InputOutput, path, $"{bytes.Length} bytes at {offset} exceed the maximum file length");
        }

        int fitting = inode.Visible.Fitting(offset, bytes.Length, PagesFree);
        int pagesBefore = inode.Visible.PagesHeld;
        inode.Write(offset, bytes[..fitting]);
        _pagesUsed += inode.Visible.PagesHeld - pagesBefore;
        if (fitting < bytes.Length)
        {
            throw new DiskException(DiskError.Full, path, $"{fitting} of {bytes.Length} bytes at {offset} were written: no space is left");
        }
    }

    internal void SetLength(DiskInode inode, string path, long length)
    {
        if (length > SparseBytes.LengthMax)
        {
            throw new DiskException(DiskError.InputOutput, path, $"{length} exceeds the maximum file length");
        }

        int pagesBefore = inode.Visible.PagesHeld;
        inode.SetLength(length);
        _pagesUsed += inode.Visible.PagesHeld - pagesBefore;
    }

    /// <summary>Applies a power loss. The chooser decides which unflushed changes survive.</summary>
    internal DiskLoss LosePower(DiskChooser choose)
    {
        (MemoryFolder is null ? null : FindDirectory(MemoryFolder))?.Clear();
        List<DiskDirectory> directories = PossibleFolders();
        DiskNode[] withNewModes = [.. directories.SelectMany(static one => one.Unflushed)
            .Where(static change => change.Mode is not null).Select(static change => change.Node!)];
        int namesLost = DecideNames(directories, choose);
        foreach (DiskDirectory directory in directories)
        {
            namesLost += ReordersNames && directory.LoseOvertakenChange(choose) ? 1 : 0;
            directory.LosePower();
        }

        Array.ForEach(withNewModes, static node => node.Mode = node.ModeChanges?.Durable);
        var loss = new DiskLoss(namesLost, 0, 0);
        foreach ((_, DiskInode inode) in Files())
        {
            loss += inode.LosePower(choose);
        }

        HasFailedFlush = false;
        CountPages();
        return loss;
    }

    /// <summary>Every file that has a name, with its path, in a fixed order.</summary>
    internal List<(string Path, DiskInode Inode)> Files()
    {
        var files = new List<(string, DiskInode)>();
        Collect(_root, string.Empty, files);
        return files;
    }

    /// <summary>Counts the changes to names and to named files that are not durable yet.</summary>
    internal int UnflushedChanges()
    {
        var directories = new List<DiskDirectory>();
        Collect(_root, directories);
        int count = 0;
        foreach (DiskDirectory directory in directories)
        {
            count += directory.Unflushed.Count;
        }

        foreach ((_, DiskInode inode) in Files())
        {
            count += inode.Unflushed.Count;
        }

        return count;
    }

    /// <summary>Hashes the durable names and bytes, which after a power loss are the entire state.</summary>
    internal UInt128 Digest()
    {
        var hash = new XxHash128();
        foreach ((string path, DiskInode inode) in Files())
        {
            hash.Append(MemoryMarshal.AsBytes(path.AsSpan()));
            inode.Durable.AppendTo(hash);
        }

        return hash.GetCurrentHashAsUInt128();
    }

    // The journal keeps a prefix of each folder's changes. A moved file keeps its old name until its new name is durable.
    private static int DecideNames(List<DiskDirectory> directories, DiskChooser choose)
    {
        int lostInAll = 0;
        foreach (DiskDirectory directory in directories)
        {
            int count = directory.Unflushed.Count;
            int kept = count == 0 ? 0 : count - (int)choose("disk.loss.names", (uint)count + 1);
            directory.SurvivesTo = kept == 0 ? 0 : directory.Unflushed[kept - 1].Sequence;
            lostInAll += count - kept;
        }

        bool changed = true;
        while (changed)
        {
            changed = false;
            foreach (DiskDirectory directory in directories)
            {
                changed |= directory.HoldBackRenames();
            }
        }

        return lostInAll;
    }

    private static void Collect(DiskDirectory directory, List<DiskDirectory> found)
    {
        found.Add(directory);
        foreach (DiskNode node in directory.Visible.Values)
        {
            if (node is DiskDirectory inner)
            {
                Collect(inner, found);
            }
        }
    }

    private static void Collect(DiskDirectory directory, string path, List<(string Path, DiskInode Inode)> found)
    {
        foreach ((string name, DiskNode node) in directory.Visible)
        {
            if (node is DiskInode inode)
            {
                found.Add((DiskPath.Join(path, name), inode));
            }
            else
            {
                Collect((DiskDirectory)node, DiskPath.Join(path, name), found);
            }
        }
    }

    private void Unlink(DiskInode inode)
    {
        inode.Links--;
        ReleaseIfUnreachable(inode);
    }
}
