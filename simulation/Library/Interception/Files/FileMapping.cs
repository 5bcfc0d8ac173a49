// The views of a file are views of real memory without a file. A store makes no call, so the pages are compared with the file whenever
// that could be noticed: before each other call on the file, and when its process ends. A changed page becomes an unflushed write.

using System.IO.MemoryMappedFiles;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>The memory in which one process has mapped one file.</summary>
internal sealed unsafe class FileMapping : IDisposable
{
    private const string Mapped = "System.IO.MemoryMappedFiles";
    private const int PageBytes = SparseBytes.PageBytes;

    private readonly Incarnation _process = InterceptedRun.Current.Process.Incarnation;
    private readonly HostedFile _file;
    private readonly MemoryMappedFile _memory;
    private readonly MemoryMappedViewAccessor _view;
    private readonly byte* _start;
    private readonly long _capacity;
    private long _loadedMark = -1;

    private FileMapping(HostedFile file, long capacity)
    {
        (_file, _capacity) = (file, capacity);
        using (new RealScope())
        {
            _memory = MemoryMappedFile.CreateNew(mapName: null, capacity);
            _view = _memory.CreateViewAccessor();
            _start = (byte*)_view.SafeMemoryMappedViewHandle.DangerousGetHandle();
        }

        _process.Ending += Store;
    }

    private DiskInode Inode => _file.Inode!;

    public static FileMapping? Of(HostedFile file) =>
        InterceptedRun.Current.Part<Mappings>().FindLast(one => one.Inode == file.Inode && one._process.IsAlive);

    /// <summary>Writes the changed pages to the cache of the disk.</summary>
    public void Store()
    {
        Span<byte> stored = stackalloc byte[PageBytes];
        for (long offset = 0; _loadedMark == Inode.Mark && offset < Math.Min(_capacity, Inode.Visible.Length); offset += PageBytes)
        {
            Span<byte> page = PageAt(offset)[..Inode.Visible.Read(offset, stored[..PageAt(offset).Length])];
            if (!page.SequenceEqual(stored[..page.Length]))
            {
                _process.Machine.Disk.Image.Write(Inode, _file.Path, offset, page);
                _process.Machine.Disk.EmitWrite(offset, page, _file.Path);
                _loadedMark = Inode.Mark;
            }
        }
    }

    /// <summary>Copies the file to the memory, if a call has changed it.</summary>
    public void Load()
    {
        for (long offset = 0; _loadedMark != Inode.Mark && offset < Math.Min(_capacity, Inode.Visible.Length); offset += PageBytes)
        {
            Inode.Visible.Read(offset, PageAt(offset));
        }

        _loadedMark = Inode.Mark;
    }

    public void Dispose()
    {
        _view.Dispose();
        _memory.Dispose();
    }

    [Replaces($"{Mapped}.MemoryMappedFile, {Mapped}", "CreateCore")]
    private static SafeMemoryMappedFileHandle Create(
        SafeFileHandle? handle, string? name, HandleInheritability inheritability, MemoryMappedFileAccess access,
            MemoryMappedFileOptions options, long capacity)
    {
        InterceptedRun run = InterceptedRun.Current;
        _ = name is null ? name : throw run.Refuse($"creates the shared memory '{name}' on the real computer", "give it no name");
        OpenedFile? open = handle is null ? null : access is MemoryMappedFileAccess.Read ? FileDetours.Find(handle)
            : FileDetours.Changed(handle);
        if (open is null)
        {
            return Own(InterceptedRun.Really(() =>
                handle is null ? MemoryMappedFile.CreateNew(null, capacity, access, options, inheritability)
                : MemoryMappedFile.CreateFromFile(handle, null, capacity, access, inheritability, leaveOpen: true))
                .SafeMemoryMappedFileHandle);
        }

        open.Run(file => capacity > file.Length ? FileCalls.Overlay.Truncate(file, capacity) : default);
        if (open.Mapping is not { } mapping || mapping._capacity != capacity)
        {
            // A file that has grown is mapped again, and its earlier views are closed.
            mapping = new FileMapping(open.File, capacity);
            open.Mapping?.Forget();
            run.Part<Mappings>().Add(mapping);
            open.File.References++;
            mapping.Load();
        }

        // The run owns the memory, so the code gets a handle that releases nothing.
        var borrowed = (SafeMemoryMappedFileHandle)InterceptedRun.Copy(mapping._memory.SafeMemoryMappedFileHandle);
        OwnsHandle(borrowed) = false;
        return Own(borrowed);
    }

    [Detour($"{Mapped}.MemoryMappedView, {Mapped}", "CreateView")]
    private static void CreateView(SafeMemoryMappedFileHandle handle, MemoryMappedFileAccess access)
    {
        if (access != MemoryMappedFileAccess.Read && !InterceptedRun.Current.Part<OwnHandles>().Contains(handle))
        {
            throw InterceptedRun.Current.Refuse("changes a file that was mapped outside the run", "map it in the run");
        }
    }

    private static SafeMemoryMappedFileHandle Own(SafeMemoryMappedFileHandle handle)
    {
        InterceptedRun.Current.Part<OwnHandles>().Add(handle);
        return handle;
    }

    [Replaces($"{Mapped}.MemoryMappedView, {Mapped}", "Flush")]
    private static void Flush()
    {
        Incarnation process = InterceptedRun.Current.Process.Incarnation;
        foreach (FileMapping mapping in InterceptedRun.Current.Part<Mappings>().FindAll(one => one._process == process))
        {
            mapping.Store();
            FileCalls.Run(mapping.Inode.Unflushed.Count > 0 ? FileCalls.Overlay.Flush(mapping._file) : default, mapping._file.Path);
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_ownsHandle")]
    private static extern ref bool OwnsHandle(SafeHandle handle);

    private void Forget()
    {
        _process.Ending -= Store;
        _loadedMark = -1;
    }

    private Span<byte> PageAt(long offset) => new(_start + offset, (int)Math.Min(PageBytes, _capacity - offset));

    private sealed class OwnHandles : HashSet<SafeMemoryMappedFileHandle>;

    private sealed class Mappings : List<FileMapping>, IDisposable
    {
        public void Dispose() => ForEach(static mapping => mapping.Dispose());
    }
}
