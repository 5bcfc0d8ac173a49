namespace SimGraph.Simulation.Trace.Messages;

/// <summary>
/// The Huffman code of HPACK. It is canonical, so it follows from the lengths in appendix B of RFC 7541. The decoders in .NET and
/// ASP.NET Core are internal.
/// </summary>
internal static class HeaderHuffmanCode
{
    private const int LengthMax = 30;

    private static readonly byte[] Lengths =
    [
        13, 23, 28, 28, 28, 28, 28, 28, 28, 24, 30, 28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 28,
        6, 10, 10, 12, 13, 6, 8, 11, 10, 10, 8, 11, 8, 6, 6, 6, 5, 5, 5, 6, 6, 6, 6, 6, 6, 6, 7, 8, 15, 6, 12, 10,
        13, 6, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 8, 7, 8, 13, 19, 13, 14, 6,
        15, 5, 6, 5, 6, 5, 6, 6, 6, 5, 7, 7, 6, 6, 6, 5, 6, 7, 6, 5, 5, 6, 7, 7, 7, 7, 7, 15, 11, 14, 13, 28,
        20, 22, 20, 20, 22, 22, 22, 23, 22, 23, 23, 23, 23, 23, 24, 23, 24, 24, 22, 23, 24, 23, 23, 23, 23, 21, 22, 23, 22, 23, 23, 24,
        22, 21, 20, 22, 22, 23, 23, 21, 23, 22, 22, 24, 21, 22, 23, 23, 21, 21, 22, 21, 23, 22, 23, 23, 20, 22, 22, 22, 23, 22, 22, 23,
        26, 26, 20, 19, 22, 23, 22, 25, 26, 26, 26, 27, 27, 26, 24, 25, 19, 21, 26, 27, 27, 26, 27, 24, 21, 21, 26, 26, 28, 27, 27, 27,
        20, 24, 20, 21, 22, 21, 21, 23, 22, 22, 25, 25, 24, 24, 26, 23, 26, 27, 26, 26, 27, 27, 27, 27, 27, 28, 27, 27, 27, 27, 27, 26,
    ];

    private static readonly byte[][] SymbolsByLength =
    [
        .. Enumerable.Range(0, LengthMax + 1).Select(length =>
            Enumerable.Range(0, Lengths.Length).Where(symbol => Lengths[symbol] == length).Select(symbol => (byte)symbol).ToArray()),
    ];

    public static byte[] Decode(ReadOnlySpan<byte> bytes)
    {
        var decoded = new List<byte>();

        // The rank is the distance of the bits so far from the first code of their length.
        (int rank, int length) = (0, 0);
        for (int bit = 0; bit < Math.Min(bytes.Length, MessageText.ExaminedMax) * 8 && length < LengthMax; bit++)
        {
            rank = ((rank - SymbolsByLength[length++].Length) << 1) | ((bytes[bit / 8] >> (7 - (bit % 8))) & 1);
            if (rank < SymbolsByLength[length].Length)
            {
                decoded.Add(SymbolsByLength[length][rank]);
                (rank, length) = (0, 0);
            }
        }

        return [.. decoded];
    }
}
