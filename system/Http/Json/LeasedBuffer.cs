using System.Buffers;
using SimGraph.Storage.Budgets;

namespace SimGraph.Http.Json;

/// <summary>A buffer that reserves its memory before it grows. Not thread-safe.</summary>
/// <param name="memory">The lease of the request.</param>
/// <param name="copies">The multiple of its size that it reserves: also for the array that it outgrows, and for its source.</param>
internal sealed class LeasedBuffer(MemoryLease memory, int copies = 2) : IBufferWriter<byte>
{
    private const int CapacityMin = 256;
    private const int DoubledCapacityMax = 256 * 1024;

    private byte[] _bytes = [];
    private long _reserved;

    public int WrittenCount { get; private set; }

    public int Capacity => _bytes.Length;

    public ReadOnlyMemory<byte> WrittenMemory => _bytes.AsMemory(0, WrittenCount);

    /// <summary>When set, the buffer grows no more than it must, and is never refused. For the short line that ends a response.</summary>
    public bool IsEnding { get; set; }

    public void Advance(int count) => WrittenCount += count;

    /// <summary>Drops the bytes after the first ones.</summary>
    public void Truncate(int count) => WrittenCount = count;

    /// <summary>Drops the content, and returns the memory.</summary>
    public void Release()
    {
        memory.Release(_reserved);
        (_bytes, _reserved, WrittenCount) = ([], 0, 0);
    }

    /// <exception cref="MemoryRefusedException">The budget has no room.</exception>
    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        int needed = WrittenCount + Math.Max(sizeHint, 1);
        if (needed > _bytes.Length)
        {
            Array.Resize(ref _bytes, IsEnding ? needed : Reserve(needed));
        }

        return _bytes.AsMemory(WrittenCount);
    }

    /// <exception cref="MemoryRefusedException">The budget has no room.</exception>
    public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    private int Reserve(int needed)
    {
        int step = _bytes.Length <= DoubledCapacityMax ? Math.Max(_bytes.Length, CapacityMin) : _bytes.Length / 2;
        int capacity = Math.Max(needed, _bytes.Length + step);
        memory.Reserve(((long)copies * capacity) - _reserved);
        _reserved = (long)copies * capacity;
        return capacity;
    }
}
