namespace SimGraph.Posix.Sockets;

/// <summary>A FIFO byte buffer of a socket.</summary>
internal sealed class ReceivedBytes
{
    private readonly Queue<byte[]> _chunks = new();
    private int _taken;

    public int Length { get; private set; }

    public void Add(ReadOnlySpan<byte> bytes)
    {
        _chunks.Enqueue(bytes.ToArray());
        Length += bytes.Length;
    }

    /// <summary>Copies as many bytes as fit, and removes them unless <paramref name="peeks"/> is set.</summary>
    public int Take(Span<byte> target, bool peeks = false)
    {
        int done = 0;
        int taken = _taken;
        foreach (byte[] chunk in _chunks)
        {
            int count = Math.Min(chunk.Length - taken, target.Length - done);
            chunk.AsSpan(taken, count).CopyTo(target[done..]);
            done += count;
            taken = 0;
            if (done == target.Length)
            {
                break;
            }
        }

        if (!peeks)
        {
            Drop(done);
        }

        return done;
    }

    /// <summary>Takes the bytes of one <see cref="Add"/>, and discards those that do not fit.</summary>
    public int TakeMessage(Span<byte> target, bool peeks)
    {
        int length = _chunks.TryPeek(out byte[]? first) ? first.Length : 0;
        int count = Take(target[..Math.Min(target.Length, length)], peeks: true);
        Drop(peeks ? 0 : length);
        return count;
    }

    private void Drop(int count)
    {
        Length -= count;
        _taken += count;
        while (_chunks.TryPeek(out byte[]? first) && _taken >= first.Length)
        {
            _taken -= first.Length;
            _chunks.Dequeue();
        }
    }
}
