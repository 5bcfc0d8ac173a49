using System.Runtime.InteropServices;

namespace SimGraph.Posix.Files;

/// <summary>Real memory that can be mapped at several addresses, so that overlapping views see each other's stores at once.</summary>
internal sealed unsafe partial class SharedMemory
{
    public const int Writable = 2;
    public const int Shared = 1;
    private const int Readable = 1;
    private const uint ClosesOnExec = 1;

    private readonly int _descriptor = Create("simgraph", ClosesOnExec);
    private nint _address;

    public long Length { get; private set; }

    /// <summary>The real path through which another process opens the memory.</summary>
    public string Path => $"/proc/{Environment.ProcessId}/fd/{_descriptor}";

    /// <summary>The real inode number, by which the mappings of a process name the memory.</summary>
    public long RealNumber => RealFiles.StatusOf(Path, followsLink: true)?.Inode ?? -1;

    public Span<byte> Slice(long offset, int count) => new((byte*)_address + offset, count);

    public bool TryResize(long length)
    {
        if (Truncate(_descriptor, length) != 0)
        {
            return false;
        }

        nint address = length == 0 ? 0 : Map(0, length, Readable | Writable, Shared);
        if (address == 0 && length > 0)
        {
            return false;
        }

        Unmap();
        (_address, Length) = (address, length);
        return true;
    }

    /// <summary>Returns the address of a view that the caller must unmap, or 0 if out of memory.</summary>
    public nint Map(long offset, long length, int protection, int flags) =>
        Map(0, length, protection, flags, _descriptor, offset) is var address and not -1 ? address : 0;

    public static void UnmapView(nint address, long length) => _ = Unmap(address, length);

    /// <summary>Frees the pages, including those of views that a crashed program left mapped.</summary>
    public void Free()
    {
        _ = Truncate(_descriptor, 0);
        Close();
    }

    /// <summary>Leaves the pages to the views that other processes have mapped.</summary>
    public void Close()
    {
        Unmap();
        (_address, Length) = (0, 0);
        _ = Close(_descriptor);
    }

    private void Unmap()
    {
        if (_address != 0)
        {
            _ = Unmap(_address, Length);
        }
    }

    [LibraryImport("libc", EntryPoint = "memfd_create", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Create(string name, uint flags);

    [LibraryImport("libc", EntryPoint = "ftruncate")]
    private static partial int Truncate(int descriptor, long length);

    [LibraryImport("libc", EntryPoint = "mmap")]
    private static partial nint Map(nint address, long length, int protection, int flags, int descriptor, long offset);

    [LibraryImport("libc", EntryPoint = "munmap")]
    private static partial int Unmap(nint address, long length);

    [LibraryImport("libc", EntryPoint = "close")]
    private static partial int Close(int descriptor);
}
