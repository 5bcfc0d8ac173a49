// The real kernel would look for a program's loader among the real files. So for a program of an image, it executes the image's loader
// alone, and the simulator maps the program as the kernel would have. No loader can tell the difference, whatever its C library.

using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The headers of an ELF program.</summary>
internal sealed class ElfProgram
{
    private const int Loadable = 1, Interpreter = 3, PathBytesMax = 4096, Page = SharedPages.PageBytes;
    private const int Readable = 1, Writable = 2, Executable = 4, PrivateAndFixed = 0x12, Anonymous = 0x20;

    private readonly Header _header;
    private readonly Segment[] _segments;

    public ElfProgram(ExecutableFile file)
    {
        file.Read(0, MemoryMarshal.AsBytes(new Span<Header>(ref _header)));
        var all = new Segment[_header.SegmentCount];
        file.Read(_header.TableAt, MemoryMarshal.AsBytes(all.AsSpan()));
        _segments = Array.FindAll(all, static segment => segment.Type == Loadable);
        if (Array.Find(all, static segment => segment.Type == Interpreter) is { Type: Interpreter } named)
        {
            byte[] path = new byte[Math.Clamp(named.FileBytes, 0, PathBytesMax)];
            file.Read(named.Offset, path);
            Loader = Encoding.UTF8.GetString(path).Split('\0')[0];
        }
    }

    /// <summary>The path of the dynamic loader; null for a static program.</summary>
    public string? Loader { get; }

    /// <summary>Maps the program into a process that has just executed its loader. Returns false if the file is damaged.</summary>
    /// <param name="thread">The only thread.</param>
    /// <param name="descriptor">The real descriptor of the program.</param>
    /// <param name="loader">The loader.</param>
    /// <param name="vector">Describes the loader, and afterwards the program.</param>
    public bool TryMap(NativeThread thread, long descriptor, ElfProgram loader, AuxiliaryVector vector)
    {
        const int Movable = 3;
        long shift = _header.Type == Movable ? ProgramLayout.Program : 0;
        Segment withTable = Array.FindLast(_segments, segment => (ulong)(_header.TableAt - segment.Offset) < (ulong)segment.FileBytes);
        vector[AuxiliaryVector.LoaderBase] = vector[AuxiliaryVector.Entry] - loader._header.Entry;
        vector[AuxiliaryVector.Entry] = shift + _header.Entry;
        vector[AuxiliaryVector.SegmentTable] = shift + withTable.Address + _header.TableAt - withTable.Offset;
        vector[AuxiliaryVector.SegmentCount] = _header.SegmentCount;
        return Array.TrueForAll(_segments, segment => TryMap(thread, descriptor, segment with { Address = segment.Address + shift }));
    }

    private static bool TryMap(NativeThread thread, long descriptor, Segment segment)
    {
        long start = segment.Address & -Page, fileEnd = segment.Address + segment.FileBytes, end = segment.Address + segment.MemoryBytes;
        long zeros = segment.FileBytes == 0 ? start : (fileEnd + Page - 1) & -Page;
        if (zeros > start
            && thread.Inject("mmap", start, zeros - start, segment.Access, PrivateAndFixed, descriptor, segment.Offset & -Page) < 0)
        {
            return false;
        }

        bool endsWithZeros = end > fileEnd && zeros > fileEnd && (segment.Access & Writable) != 0;
        return (!endsWithZeros || thread.Tracee.TryWrite(fileEnd, new byte[zeros - fileEnd]))
            && (end <= zeros || MapZeros(thread, zeros, end - zeros, segment.Access) >= 0);
    }

    private static long MapZeros(NativeThread thread, long address, long bytes, int access) =>
        thread.Inject("mmap", address, bytes, access, PrivateAndFixed | Anonymous, -1, 0);

    [StructLayout(LayoutKind.Explicit, Size = 64)]
    private readonly record struct Header(
        [field: FieldOffset(16)] ushort Type,
        [field: FieldOffset(24)] long Entry,
        [field: FieldOffset(32)] long TableAt,
        [field: FieldOffset(56)] ushort SegmentCount);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Segment(
        int Type, int Flags, long Offset, long Address, long PhysicalAddress, long FileBytes, long MemoryBytes, long Alignment)
    {
        // The flags have the bits of mmap in the opposite order.
        public int Access => ((Flags >> 2) & Readable) | (Flags & Writable) | ((Flags << 2) & Executable);
    }
}
