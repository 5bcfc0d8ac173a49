// Compresses one payload. Each record is compressed independently, because the record is the unit that is torn, overwritten and read. A
// torn tail of a compressed log is therefore handled like any other.

using System.Buffers.Binary;
using K4os.Compression.LZ4;

namespace SimGraph.Storage.Log;

/// <summary>Encodes a payload as its four-byte length followed by an LZ4 block.</summary>
internal static class CompressedPayload
{
    private const int LengthBytes = sizeof(int);

    /// <summary>Compresses into the target and returns the length, or 0 if that would save less than an eighth.</summary>
    public static int Pack(ReadOnlySpan<byte> payload, Span<byte> target)
    {
        int worthwhile = payload.Length - (payload.Length / 8) - LengthBytes;
        if (worthwhile <= 0)
        {
            return 0;
        }

        int packed = LZ4Codec.Encode(payload, target.Slice(LengthBytes, worthwhile));
        if (packed <= 0)
        {
            return 0;
        }

        BinaryPrimitives.WriteInt32LittleEndian(target, payload.Length);
        return LengthBytes + packed;
    }

    /// <summary>
    /// Decompresses a payload. Returns null if the bytes were not produced by <see cref="Pack"/>, or expand to more than <paramref
    /// name="bytesMax"/> bytes.
    /// </summary>
    public static byte[]? TryUnpack(ReadOnlySpan<byte> stored, int bytesMax)
    {
        if (stored.Length <= LengthBytes)
        {
            return null;
        }

        int length = BinaryPrimitives.ReadInt32LittleEndian(stored);
        if (length < 0 || length > bytesMax)
        {
            return null;
        }

        byte[] payload = new byte[length];
        return LZ4Codec.Decode(stored[LengthBytes..], payload) == length ? payload : null;
    }
}
