using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Linux.Files;

/// <summary>
/// The memory that backs all views of one file. Stores make no system call, so they are detected by comparison after each step, and become
/// unflushed writes. The file itself changes only between steps, so memory and file never conflict.
/// </summary>
internal sealed class MappedFile(SimulatedDisk disk, DiskInode inode, string path)
{
    private const int PageBytes = SparseBytes.PageBytes;

    private readonly SharedMemory _memory = new();
    private readonly byte[] _page = new byte[PageBytes];
    private long _loadedMark = -1;
    private bool _isWritable;

    public DiskInode Inode => inode;

    /// <summary>Returns the address of a new view, or 0 if out of memory.</summary>
    public nint Map(long offset, long length, int protection, int flags)
    {
        if (offset + length > _memory.Length)
        {
            Store();
            if (!_memory.TryGrow(offset + length))
            {
                return 0;
            }

            _loadedMark = -1;
            Load();
        }

        _isWritable |= (protection & SharedMemory.Writable) != 0 && flags == SharedMemory.Shared;
        return _memory.Map(offset, length, protection, flags);
    }

    /// <summary>Copies the file to the memory, if a write or a truncation has changed it.</summary>
    public void Load()
    {
        for (long offset = 0; _loadedMark != inode.Mark && offset < _memory.Length; offset += PageBytes)
        {
            Span<byte> page = PageAt(offset, _memory.Length);
            page[inode.Visible.Read(offset, page)..].Clear();
        }

        _loadedMark = inode.Mark;
    }

    /// <summary>Writes dirty pages to the page cache of the simulated disk.</summary>
    public void Store()
    {
        long end = _isWritable ? Math.Min(_memory.Length, inode.Visible.Length) : 0;
        for (long offset = 0; offset < end; offset += PageBytes)
        {
            Span<byte> page = PageAt(offset, end);
            inode.Visible.Read(offset, _page);
            if (!page.SequenceEqual(_page.AsSpan(0, page.Length)))
            {
                disk.Image.Write(inode, path, offset, page);
                disk.EmitWrite(offset, page, path);
                _loadedMark = inode.Mark;
            }
        }
    }

    public void Free() => _memory.Free();

    private Span<byte> PageAt(long offset, long end) => _memory.Slice(offset, (int)Math.Min(PageBytes, end - offset));
}
