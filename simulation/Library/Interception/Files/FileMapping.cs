// The views of a file are views of real memory without a file. A store makes no call, so the pages are compared with the file whenever
// that could be noticed: before each other call on the file, and when a process ends. A changed page becomes an unflushed write.
// They are also compared at the end of each period, so that Linux's write-back finds a store that no call follows.
//
// A thread may store to a view while the write of another is in flight. So the mapping remembers what the file had when it last looked,
// and takes only the bytes that a call has changed since.

using System.IO.MemoryMappedFiles;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Simulation.Disk;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>The memory that all views of one file share, across the processes that use its disk.</summary>
internal sealed unsafe class FileMapping : IDisposable
{
    /// <summary>A store counts as made at the start of its period. So it is durable after 30 to 40 s.</summary>
    public const long PeriodTicks = 10 * TimeSpan.TicksPerSecond;

    private const int PageBytes = SparseBytes.PageBytes;

    private readonly SimulatedDisk _disk;
    private readonly DiskInode _inode;
    private readonly MemoryMappedFile _memory;
    private readonly SparseBytes _known = new();
    private MemoryMappedViewAccessor? _view;
    private byte* _start;
    private long _length;
    private long _knownMark = -1;

    public FileMapping(SimulatedDisk disk, DiskInode inode, long capacity)
    {
        // The memory cannot grow without losing its views, but its unused part costs nothing. On Windows it costs page tables.
        (_disk, _inode) = (disk, inode);
        Reserved = Math.Max(OperatingSystem.IsWindows() ? 1L << 30 : SparseBytes.LengthMax, 4 * capacity);
        using var real = new RealScope();
        _memory = MemoryMappedFile.CreateNew(
            mapName: null, Reserved, MemoryMappedFileAccess.ReadWrite, MemoryMappedFileOptions.DelayAllocatePages,
            HandleInheritability.None);
    }

    public long Reserved { get; }

    public SafeMemoryMappedFileHandle Handle => _memory.SafeMemoryMappedFileHandle;

    /// <summary>The open maps and views.</summary>
    public List<MappedRange> Ranges { get; } = [];

    /// <summary>Makes the memory show at least this much of the file.</summary>
    public void Extend(long capacity)
    {
        Load();
        long old = _length;
        if (capacity > old)
        {
            using var real = new RealScope();
            _view?.Dispose();
            _length = (capacity + PageBytes - 1) / PageBytes * PageBytes;
            _view = _memory.CreateViewAccessor(0, _length);
            _start = (byte*)_view.SafeMemoryMappedViewHandle.DangerousGetHandle();
        }

        Merge(new SparseBytes(), old);
    }

    /// <summary>Writes the changed pages of all views to the cache of the disk. Returns an errno, or 0.</summary>
    public int Store() => Ranges.FindAll(static range => range.IsWritableView) is [_, ..] views
        ? Store(views.Min(static view => view.Start), views.Max(static view => view.End), views[^1].File) : 0;

    /// <summary>Writes the changed pages of a range to the cache of the disk. Returns an errno, or 0.</summary>
    public int Store(long start, long end, OpenedFile through)
    {
        Load();
        int error = 0;
        Span<byte> known = stackalloc byte[PageBytes];
        for (long offset = start - (start % PageBytes); offset < Math.Min(end, _known.Length); offset += PageBytes)
        {
            Span<byte> page = PageAt(offset)[.._known.Read(offset, known)];
            bool isChanged = !page.SequenceEqual(known[..page.Length]);
            if (isChanged && _inode.Visible.Fitting(offset, page.Length, _disk.Image.BytesFree / PageBytes) < page.Length)
            {
                error = ErrorNumber.NoSpace;
            }
            else if (isChanged)
            {
                _disk.Image.Write(_inode, through.File.Path, offset, page);
                _disk.EmitWrite(offset, page, through.File.Path);
                through.Program.Files.Touch(_inode);
            }
        }

        if (_knownMark != _inode.Mark)
        {
            _disk.WriteBackLater(_inode, ageTicks: through.Program.Machine.World.Scheduler.NowTicks % PeriodTicks);
        }

        Remember();
        return error;
    }

    /// <summary>Copies what calls have changed in the file to the memory.</summary>
    public void Load()
    {
        if (_knownMark != _inode.Mark)
        {
            Merge(_known, start: 0);
            Remember();
        }
    }

    public void Dispose()
    {
        Ranges.Clear();
        _view?.Dispose();
        _memory.Dispose();
    }

    private void Merge(SparseBytes known, long start)
    {
        Span<byte> before = stackalloc byte[PageBytes], after = stackalloc byte[PageBytes];
        for (long offset = start; offset < _length; offset += PageBytes)
        {
            before[known.Read(offset, before)..].Clear();
            after[_inode.Visible.Read(offset, after)..].Clear();
            Span<byte> page = PageAt(offset);
            if (before.SequenceEqual(after))
            {
                continue;
            }

            if (page.SequenceEqual(before))
            {
                after.CopyTo(page);
                continue;
            }

            for (int at = 0; at < PageBytes; at++)
            {
                page[at] = before[at] == after[at] ? page[at] : after[at];
            }
        }
    }

    private void Remember()
    {
        if (_knownMark != _inode.Mark)
        {
            _known.CopyFrom(_inode.Visible);
            _knownMark = _inode.Mark;
        }
    }

    private Span<byte> PageAt(long offset) => new(_start + offset, PageBytes);
}
