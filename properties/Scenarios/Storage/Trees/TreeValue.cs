namespace SimGraph.Properties.Storage.Trees;

/// <summary>A value, stored as the seed and size that generate it, so that models stay small.</summary>
/// <param name="Seed">Makes the value unique.</param>
/// <param name="Size">The length in bytes.</param>
internal readonly record struct TreeValue(ulong Seed, int Size)
{
    public byte[] ToBytes()
    {
        byte[] bytes = new byte[Size];
        for (int i = 0; i < Size; i++)
        {
            bytes[i] = At(i);
        }

        return bytes;
    }

    public bool IsSame(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != Size)
        {
            return false;
        }

        for (int i = 0; i < bytes.Length; i++)
        {
            if (bytes[i] != At(i))
            {
                return false;
            }
        }

        return true;
    }

    // Half of the bytes are compressible.
    private byte At(int i) =>
        i % 32 < 16 ? (byte)(Seed + (ulong)(i / 32)) : (byte)((Seed * 37) + ((ulong)i * 101) + ((ulong)i * Seed >> 3));
}
