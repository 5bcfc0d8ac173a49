using System.Runtime.InteropServices;
using System.Text;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>
/// Memory that the simulator shares with all processes of a program, at a fixed address: the <see cref="ClockLibrary"/>, the clock
/// readings that it returns, and room for the arguments of injected calls. One copy is enough, because one thread runs at a time.
/// </summary>
internal sealed unsafe class SharedPages : IDisposable
{
    /// <summary>The address in the traced processes, far from what the kernel and runtimes choose.</summary>
    public const long Address = 0x5540_0000_0000;

    /// <summary>The real descriptor of the memory in the traced processes. Their own standard input is simulated.</summary>
    public const int TracedDescriptor = 0;

    public const int PageBytes = 4096;
    public const int Bytes = 4 << 20;

    private const int StagingStart = 2 * PageBytes;

    private readonly byte* _start;
    private int _staged = StagingStart;

    public SharedPages()
    {
        const int ClosesOnExec = 1, ReadWrite = 3, Shared = 1;
        Descriptor = (int)RealKernel.Require(RealKernel.Call(RealKernel.CreateMemoryFile, "simgraph", ClosesOnExec), "memfd_create");
        RealKernel.Require(RealKernel.Call(RealKernel.Truncate, Descriptor, Bytes), "ftruncate");
        _start = (byte*)RealKernel.Require(RealKernel.Call(RealKernel.Map, 0, Bytes, ReadWrite, Shared, Descriptor), "mmap");
        ClockLibrary.WriteTo(new Span<byte>(_start, PageBytes));
    }

    /// <summary>The descriptor in the simulator.</summary>
    public int Descriptor { get; }

    /// <summary>How often a clock has been read since <see cref="SetClocks"/>.</summary>
    public long ClockReads => Math.Clamp(Clocks[ClockLibrary.ClockCount], 0, ClockLibrary.ReadsMax);

    private Span<long> Clocks => new(_start + PageBytes, ClockLibrary.ClockCount + 1);

    /// <summary>Prepares the next stretch of a thread's execution.</summary>
    public void SetClocks(long monotonic, long wall)
    {
        // By clock id. The library makes a system call where it finds 0.
        wall = Math.Max(wall, 0);
        ReadOnlySpan<long> clocks = [wall, monotonic, 0, 0, monotonic, wall, monotonic, 0, 0];
        clocks.CopyTo(Clocks);
    }

    public void ClearStaged() => _staged = StagingStart;

    /// <summary>Copies bytes, followed by a zero, to where the traced processes can read them, and returns that address.</summary>
    /// <exception cref="BadAddressException">There is no room.</exception>
    public long Stage(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length >= Bytes - _staged)
        {
            throw new BadAddressException();
        }

        int offset = _staged;
        bytes.CopyTo(new Span<byte>(_start + offset, bytes.Length));
        _start[offset + bytes.Length] = 0;
        _staged += (bytes.Length + sizeof(long)) & -sizeof(long);
        return Address + offset;
    }

    public long Stage(string text) => Stage(Encoding.UTF8.GetBytes(text));

    public long StageWords(params ReadOnlySpan<long> words) => Stage(MemoryMarshal.AsBytes(words));

    public void Dispose()
    {
        _ = RealKernel.Call(RealKernel.Unmap, (long)_start, Bytes);
        _ = RealKernel.Call(RealKernel.Close, Descriptor);
    }
}
