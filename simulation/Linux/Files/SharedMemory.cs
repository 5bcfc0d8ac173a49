using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Linux.Files;

/// <summary>Real memory that can be mapped at several addresses, so that overlapping views see each other's stores at once.</summary>
internal sealed unsafe partial class SharedMemory
{
    public const int Writable = 2;
    public const int Shared = 1;
    private const int Readable = 1;

    private readonly int _descriptor = Create("simgraph", 0);
    private nint _address;

    public long Length { get; private set; }

    public Span<byte> Slice(long offset, int count) => new((byte*)_address + offset, count);

    public bool TryGrow(long length)
    {
        nint address = Truncate(_descriptor, length) == 0 ? Map(0, length, Readable | Writable, Shared) : 0;
        if (address == 0)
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
        Unmap();
        _ = Truncate(_descriptor, 0);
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
