// Trapping the stores would need a signal handler beside that of the runtime, so the pages are compared instead.

using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

/// <summary>
/// The memory that backs all views of one file. Stores make no system call, so they are detected by comparison, and become
/// unflushed writes. For a .NET program this happens after each step, and the file changes only between steps.
/// </summary>
internal sealed class MappedFile(SimulatedDisk disk, DiskInode inode, string path)
{
    private const int PageBytes = SparseBytes.PageBytes;

    private readonly SharedMemory _memory = new();
    private readonly byte[] _page = new byte[PageBytes];
    private long _loadedMark = -1;

    public DiskInode Inode => inode;

    public SharedMemory Memory => _memory;

    /// <summary>Whether a view may have stores.</summary>
    public bool IsWritable { get; set; }

    /// <summary>The ranges that calls in flight may have changed in the file, but not yet in the memory.</summary>
    public List<(long Start, long End)> Changing { get; } = [];

    /// <summary>Returns the address of a new view, or 0 if out of memory.</summary>
    public nint Map(long offset, long length, int protection, int flags)
    {
        if (offset + length > _memory.Length)
        {
            Store();
            if (!_memory.TryResize(offset + length))
            {
                return 0;
            }

            _loadedMark = -1;
            Load();
        }

        IsWritable |= (protection & SharedMemory.Writable) != 0 && flags == SharedMemory.Shared;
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

    /// <summary>Gives the memory the length of the file, and copies a range of the file to it.</summary>
    public void Load(long start, long end)
    {
        if (_memory.Length != inode.Visible.Length && !_memory.TryResize(inode.Visible.Length))
        {
            throw new InsufficientMemoryException($"/{path} could not be mapped");
        }

        end = Math.Min(end, _memory.Length);
        for (long offset = start; offset < end; offset += PageBytes)
        {
            inode.Visible.Read(offset, PageAt(offset, end));
        }
    }

    /// <summary>Writes dirty pages to the page cache of the simulated disk.</summary>
    public void Store()
    {
        long end = IsWritable ? Math.Min(_memory.Length, inode.Visible.Length) : 0;
        for (long offset = 0; offset < end; offset += PageBytes)
        {
            Span<byte> page = PageAt(offset, end);
            inode.Visible.Read(offset, _page);
            if (!page.SequenceEqual(_page.AsSpan(0, page.Length)) && !IsChanging(offset))
            {
                disk.Image.Write(inode, path, offset, page);
                disk.EmitWrite(offset, page, path);
                _loadedMark = inode.Mark;
            }
        }
    }

    public void Free() => _memory.Free();

    private bool IsChanging(long page) => Changing.Exists(range => range.Start < page + PageBytes && page < range.End);

    private Span<byte> PageAt(long offset, long end) => _memory.Slice(offset, (int)Math.Min(PageBytes, end - offset));
}
