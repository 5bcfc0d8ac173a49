// Which files are open, locked, and take up space: a file without a name keeps its pages until its last handle is closed.

using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Disk;

/// <content>Handles and space.</content>
internal sealed partial class DiskImage
{
    internal DiskInode Open(string path, FileOpenMode mode)
    {
        DiskDirectory directory = FindDirectory(DiskPath.DirectoryOf(path))
            ?? throw new DiskException(DiskError.NotFound, path, "the folder does not exist");
        string name = DiskPath.NameOf(path);
        DiskNode? node = directory.Visible.GetValueOrDefault(name);
        if (mode == FileOpenMode.Existing)
        {
            return Opened(node as DiskInode ?? throw new DiskException(DiskError.NotFound, path, "there is no such file"), path);
        }

        if (node is DiskDirectory)
        {
            throw new DiskException(DiskError.AlreadyExists, path, "a folder of that name exists");
        }

        if (node is DiskInode existing)
        {
            return mode == FileOpenMode.OpenOrCreate
                ? Opened(existing, path)
                : throw new DiskException(DiskError.AlreadyExists, path, "the file exists already");
        }

        if (PagesFree == 0)
        {
            throw new DiskException(DiskError.Full, path, "the file could not be created: no space is left");
        }

        var created = new DiskInode(++_nextInode) { Links = 1 };
        directory.Change(new UnflushedName(++_sequence, Removed: null, name, created, Rename: null));
        return Opened(created, path);
    }

    /// <summary>Opens or creates a file for exclusive use.</summary>
    internal DiskInode Lock(string path)
    {
        DiskInode inode = Open(path, FileOpenMode.OpenOrCreate);
        if (inode.Opens > 1)
        {
            Close(inode);
            throw new DiskException(DiskError.InUse, path, "the file could not be locked: it is open");
        }

        inode.IsLocked = true;
        return inode;
    }

    internal void Close(DiskInode inode)
    {
        inode.Opens--;
        ReleaseIfUnreachable(inode);
    }

    /// <summary>Closes the handles of a process that has ended. The page cache is kept.</summary>
    internal void EndProcess() => EndProcess([], []);

    /// <summary>Closes the handles of a process that has ended while other processes keep running.</summary>
    /// <param name="handles">The open handles of the surviving processes.</param>
    /// <param name="operations">The in-flight calls of the surviving processes.</param>
    internal void EndProcess(IReadOnlyCollection<OpenHandle> handles, IReadOnlyCollection<DiskOperation> operations)
    {
        foreach ((_, DiskInode inode) in Files())
        {
            inode.CloseAll();
        }

        CountPages();
        foreach (OpenHandle handle in handles)
        {
            handle.Inode.CloseAll();
        }

        foreach (DiskOperation operation in operations)
        {
            operation.HeldFile?.CloseAll();
        }

        foreach (OpenHandle handle in handles)
        {
            Reopen(handle.Inode);
            handle.Inode.IsLocked |= handle.IsLock;
        }

        foreach (DiskOperation operation in operations)
        {
            if (operation.HeldFile is { } inode)
            {
                Reopen(inode);
            }
        }
    }

    private static DiskInode Opened(DiskInode inode, string path)
    {
        if (inode.IsLocked)
        {
            throw new DiskException(DiskError.InUse, path, "the file is locked");
        }

        inode.Opens++;
        return inode;
    }

    // A file without a name holds its pages while it is open.
    private void Reopen(DiskInode inode)
    {
        _pagesUsed += inode.Links == 0 && inode.Opens == 0 ? inode.Visible.PagesHeld : 0;
        inode.Opens++;
    }

    private void ReleaseIfUnreachable(DiskInode inode)
    {
        if (inode.Links == 0 && inode.Opens == 0)
        {
            _pagesUsed -= inode.Visible.PagesHeld;
        }
    }

    private void CountPages()
    {
        _pagesUsed = 0;
        List<(string Path, DiskInode Inode)> files = Files();
        foreach ((_, DiskInode inode) in files)
        {
            inode.Links = 0;
        }

        foreach ((_, DiskInode inode) in files)
        {
            _pagesUsed += inode.Links++ == 0 ? inode.Visible.PagesHeld : 0;
        }
    }
}
