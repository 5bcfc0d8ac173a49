using System.Buffers.Binary;

namespace SimGraph.Storage.Log;

/// <summary>
/// States that the log was durable up to an offset of a segment. Bad or missing bytes before that offset are damage, not a torn write.
/// The format is specified in docs/formats.md.
/// </summary>
/// <param name="Sequence">Number of the segment; 0 if nothing is known.</param>
/// <param name="Offset">End of the durable records in that segment.</param>
/// <param name="Oldest">Number of the oldest segment that is still needed.</param>
/// <param name="Cut">The tails that recovery has cut so far.</param>
internal readonly record struct DurableMark(ulong Sequence, long Offset, ulong Oldest, TailCut Cut)
{
    public const int Bytes = 52;
    private const ulong Magic = 0x4B52_4D52_474D_4953; // "SIMGRMRK" in file order.
    private const uint Version = 1;
    private const int ChecksumOffset = 48;

    public bool IsAfter(ulong sequence, long offset) => Sequence != sequence ? Sequence > sequence : Offset > offset;

    public byte[] Encode()
    {
        byte[] bytes = new byte[Bytes];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, Magic);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(8), Version);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(12), Cut.NeedsNewTerm ? 1u : 0u);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(16), Sequence);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(24), Offset);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(32), Oldest);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(40), Cut.Term);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(ChecksumOffset), Crc32C.Compute(bytes.AsSpan(0, ChecksumOffset)));
        return bytes;
    }

    /// <summary>Returns null if the bytes are damaged.</summary>
    /// <exception cref="LogCorruptException">A later program has written the mark.</exception>
    public static DurableMark? TryDecode(ReadOnlySpan<byte> bytes, string path)
    {
        if (bytes.Length < Bytes
            || BinaryPrimitives.ReadUInt64LittleEndian(bytes) != Magic
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes[ChecksumOffset..]) != Crc32C.Compute(bytes[..ChecksumOffset]))
        {
            return null;
        }

        uint version = BinaryPrimitives.ReadUInt32LittleEndian(bytes[8..]);
        if (version != Version)
        {
            throw new LogCorruptException(path, 0, $"format version {version} is unknown, this program reads version {Version}");
        }

        return new DurableMark(
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]),
            BinaryPrimitives.ReadInt64LittleEndian(bytes[24..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[32..]),
            new TailCut(BinaryPrimitives.ReadUInt64LittleEndian(bytes[40..]), BinaryPrimitives.ReadUInt32LittleEndian(bytes[12..]) != 0));
    }
}
