using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>The memory that a call reads or fills: one buffer, or those of an <c>iovec</c> array.</summary>
internal readonly struct Buffers
{
    // UIO_MAXIOV and MAX_RW_COUNT.
    private const int PartsMax = 1024;
    private const int BytesMax = 0x7FFFF000;

    private readonly NativeThread? _thread;
    private readonly byte[]? _own;
    private readonly long[] _parts;

    public Buffers(NativeThread thread, long address, long count)
        : this(thread, [address, count])
    {
    }

    /// <summary>Memory of the simulator, for a call that copies between two descriptors.</summary>
    public Buffers(byte[] own, int count)
        : this(thread: null, [0, count]) => _own = own;

    private Buffers(NativeThread? thread, long[] parts)
    {
        (_thread, _parts) = (thread, parts);
        for (int i = 1; i < parts.Length && IsValid; i += 2)
        {
            Length = parts[i] < 0 ? -1 : (int)Math.Min(Length + Math.Min(parts[i], BytesMax), BytesMax);
        }
    }

    public int Length { get; }

    /// <summary>The union of the bits of all addresses and lengths, to check their alignment.</summary>
    public long Bits => _parts.Aggregate(0L, static (bits, part) => bits | part);

    public bool IsValid => Length >= 0;

    public static Buffers OfVectors(NativeThread thread, long address, long count)
    {
        if (count is < 0 or > PartsMax)
        {
            return new Buffers(thread, 0, -1);
        }

        long[] parts = new long[count * 2];
        thread.Read(address, MemoryMarshal.AsBytes(parts.AsSpan()));
        return new Buffers(thread, parts);
    }

    /// <summary>Reads at most <paramref name="most"/> bytes, beginning at an offset.</summary>
    public byte[] Gather(int offset, int most)
    {
        if (_thread is null)
        {
            return _own.AsSpan(offset, Math.Min(Length - offset, most)).ToArray();
        }

        byte[] bytes = new byte[Math.Min(Length - offset, most)];
        for (int done = 0; done < bytes.Length;)
        {
            (long address, int count) = Locate(offset + done, bytes.Length - done);
            _thread.Read(address, bytes.AsSpan(done, count));
            done += count;
        }

        return bytes;
    }

    /// <summary>Writes as many bytes as fit after an offset, and returns their count.</summary>
    public int Scatter(ReadOnlySpan<byte> bytes, int offset = 0)
    {
        int length = Math.Min(Length - offset, bytes.Length);
        if (_thread is null)
        {
            bytes[..length].CopyTo(_own.AsSpan(offset));
            return length;
        }

        for (int done = 0; done < length;)
        {
            (long address, int count) = Locate(offset + done, length - done);
            _thread.Write(address, bytes.Slice(done, count));
            done += count;
        }

        return length;
    }

    private (long Address, int Count) Locate(long offset, int most)
    {
        int i = 0;
        for (; offset >= _parts[i + 1]; i += 2)
        {
            offset -= _parts[i + 1];
        }

        return (_parts[i] + offset, (int)Math.Min(_parts[i + 1] - offset, most));
    }
}
