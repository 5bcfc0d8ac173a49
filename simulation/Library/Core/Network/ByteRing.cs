using SimGraph.Runtime;

namespace SimGraph.Simulation.Network;

/// <summary>A queue of bytes that grows as needed and copies in bulk. It holds a pooled buffer only while it has bytes.</summary>
internal sealed class ByteRing(BufferPool pool)
{
    private byte[] _bytes = [];
    private int _start;

    public int Count { get; private set; }

    public void Write(ReadOnlySpan<byte> source)
    {
        if (Count + source.Length > _bytes.Length)
        {
            Grow(Count + source.Length);
        }

        int end = (_start + Count) & (_bytes.Length - 1);
        int first = Math.Min(source.Length, _bytes.Length - end);
        source[..first].CopyTo(_bytes.AsSpan(end));
        source[first..].CopyTo(_bytes);
        Count += source.Length;
    }

    public void Read(Span<byte> target)
    {
        Invariant.Check(target.Length <= Count, "no more is read than was written");
        int first = Math.Min(target.Length, _bytes.Length - _start);
        _bytes.AsSpan(_start, first).CopyTo(target);
        _bytes.AsSpan(0, target.Length - first).CopyTo(target[first..]);
        Count -= target.Length;
        _start = Count == 0 ? 0 : (_start + target.Length) & (_bytes.Length - 1);
        if (Count == 0)
        {
            Replace([]);
        }
    }

    /// <summary>Discards the most recently written bytes.</summary>
    public void DropLast(int count)
    {
        Invariant.Check(count <= Count, "no more is taken back than was written");
        Count -= count;
    }

    private void Grow(int needed)
    {
        byte[] grown = pool.Rent(needed);
        int count = Count;
        if (count > 0)
        {
            Read(grown.AsSpan(0, count));
        }

        Replace(grown);
        _start = 0;
        Count = count;
    }

    private void Replace(byte[] bytes)
    {
        pool.Return(_bytes);
        _bytes = bytes;
    }
}
