namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Reads fields from bytes that may end anywhere. A read past the end returns the rest, and sets <see cref="IsCut"/>.</summary>
internal ref struct ByteReader(ReadOnlySpan<byte> bytes)
{
    private readonly ReadOnlySpan<byte> _bytes = bytes;

    public int Position { get; private set; }

    /// <summary>Whether a read has asked for more than was left.</summary>
    public bool IsCut { get; private set; }

    public readonly ReadOnlySpan<byte> Rest => _bytes[Position..];

    public readonly bool HasMore => Position < _bytes.Length;

    /// <summary>Reads a number of bytes. A negative number counts as too large.</summary>
    public ReadOnlySpan<byte> Take(long count)
    {
        ReadOnlySpan<byte> taken = Rest;
        IsCut |= count < 0 || count > taken.Length;
        taken = IsCut ? taken : taken[..(int)count];
        Position += taken.Length;
        return taken;
    }

    /// <summary>Reads an unsigned big-endian number.</summary>
    public long Number(int size)
    {
        long number = 0;
        foreach (byte next in Take(size))
        {
            number = (number << 8) | next;
        }

        return number;
    }

    /// <summary>Reads an unsigned little-endian number.</summary>
    public long LittleEndian(int size)
    {
        long number = 0;
        for (int i = 0; i < size; i++)
        {
            number |= Number(1) << (8 * i);
        }

        return number;
    }

    /// <summary>Reads a number with seven bits in each byte, the lowest first.</summary>
    public long Varint()
    {
        long number = 0;
        for (int shift = 0; shift < 64; shift += 7)
        {
            long next = Number(1);
            number |= (next & 0x7F) << shift;
            if (next < 0x80)
            {
                break;
            }
        }

        return number;
    }

    /// <summary>Reads up to and including a terminator, and returns the bytes before it.</summary>
    public ReadOnlySpan<byte> Until(byte terminator)
    {
        ReadOnlySpan<byte> taken = Take(Rest.IndexOf(terminator));
        Take(1);
        return taken;
    }

    /// <summary>Reads a line, and returns it without its line break.</summary>
    public ReadOnlySpan<byte> Line() => Until((byte)'\n').TrimEnd((byte)'\r');
}
