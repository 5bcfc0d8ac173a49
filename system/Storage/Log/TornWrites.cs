// A batch overwrites zeros or extends the file. So an interrupted write leaves a record that lacks bytes, and never one with other bytes:
// a power loss leaves sectors of zeros, and a write that fails or is killed leaves a prefix. etcd tells torn writes by their sectors too.

namespace SimGraph.Storage.Log;

/// <summary>Tells an interrupted write from one that was complete, and has been damaged since.</summary>
internal static class TornWrites
{
    private const int SectorBytes = 512;
    private const uint ReflectedPolynomial = 0x82F6_3B78;

    /// <summary>
    /// The length from the start of a bad record to the end of the sector after it, where nothing follows a prefix. A record without an
    /// intact header counts as long as a header.
    /// </summary>
    public static int BytesToJudge(long offset, RecordHeader? header) =>
        (int)(((offset + LengthOf(header) + (2 * SectorBytes) - 1) / SectorBytes * SectorBytes) - offset);

    /// <param name="offset">Where the bad record begins in its file.</param>
    /// <param name="header">Its header, if that is intact.</param>
    /// <param name="bytes">The <see cref="BytesToJudge"/>, as far as the file has them, which is at least the record.</param>
    public static bool MayExplain(long offset, RecordHeader? header, ReadOnlySpan<byte> bytes)
    {
        int length = LengthOf(header);
        for (int start = 0, end = SectorBytes - (int)(offset % SectorBytes); start < length; start = end, end += SectorBytes)
        {
            if (!bytes[start..Math.Min(end, bytes.Length)].ContainsAnyExcept((byte)0))
            {
                return true;
            }
        }

        // Many intact records end in zeros too. Such a record is no prefix if one wrong byte before the zeros explains its checksum.
        int written = bytes.LastIndexOfAnyExcept((byte)0) + 1;
        return written < length && (header is not { } known
            || FindWrongByte(bytes[RecordHeader.Bytes..length], known.PayloadChecksum) + RecordHeader.Bytes >= written);
    }

    private static int LengthOf(RecordHeader? header) => RecordHeader.Bytes + (header?.PayloadBytes ?? 0);

    /// <summary>
    /// Returns the offset of the one byte whose change gives the checksum, or else the length. A CRC is linear, so the difference of two
    /// checksums is the difference of the bytes, shifted through the register by all later bits. This shifts it back.
    /// </summary>
    private static int FindWrongByte(ReadOnlySpan<byte> payload, uint checksum)
    {
        uint difference = Crc32C.Compute(payload) ^ checksum;
        for (int at = payload.Length - 1; at >= 0; at--)
        {
            for (int bit = 0; bit < 8; bit++)
            {
                difference = difference >> 31 == 0 ? difference << 1 : ((difference ^ ReflectedPolynomial) << 1) | 1;
            }

            if (difference <= byte.MaxValue)
            {
                return at;
            }
        }

        return payload.Length;
    }
}
