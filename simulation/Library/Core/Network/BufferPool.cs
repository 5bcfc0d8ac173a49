using System.Numerics;

namespace SimGraph.Simulation.Network;

/// <summary>
/// Reuses the buffers of one network's bytes in transit. A rented buffer has old contents, so a caller reads only what it has written. The
/// framework's shared pool is not used, because a tested program that misuses it would damage the simulated network.
/// </summary>
internal sealed class BufferPool
{
    private const int BytesMin = 256;
    private const int BuffersPerSizeMax = 32;

    /// <summary>The free buffers, by the logarithm of their length.</summary>
    private readonly Stack<byte[]>?[] _free = new Stack<byte[]>?[32];

    /// <summary>Returns a buffer of at least this length. Its length is a power of two.</summary>
    public byte[] Rent(int length)
    {
        uint size = BitOperations.RoundUpToPowerOf2((uint)Math.Max(BytesMin, length));
        return FreeOf(size).TryPop(out byte[]? free) ? free : new byte[size];
    }

    /// <summary>Takes back a rented buffer that the caller no longer refers to. An empty array is ignored.</summary>
    public void Return(byte[] buffer)
    {
        if (buffer.Length > 0 && FreeOf((uint)buffer.Length) is { Count: < BuffersPerSizeMax } free)
        {
            free.Push(buffer);
        }
    }

    private Stack<byte[]> FreeOf(uint size) => _free[BitOperations.Log2(size)] ??= new Stack<byte[]>();
}
