using System.Buffers.Binary;

namespace SimGraph.Replication.Wire;

/// <summary>What small files have in common: 8 bytes that name the kind, a version, the fields, and a checksum of all before.</summary>
internal static class CheckedFile
{
    private const int LengthLeast = sizeof(ulong) + (2 * sizeof(uint));

    /// <summary>Checks the frame, and returns a reader of the fields.</summary>
    /// <exception cref="ProtocolException">Another kind of file, another version, or damaged.</exception>
    public static WireReader Open(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> magic, uint version, string what) =>
        Open(bytes, magic, version, what, out _);

    /// <summary>The same for a file of any version from 1 to <paramref name="newest"/>.</summary>
    /// <exception cref="ProtocolException">Another kind of file, another version, or damaged.</exception>
    public static WireReader Open(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> magic, uint newest, string what, out uint version)
    {
        if (bytes.Length < LengthLeast || !bytes.StartsWith(magic))
        {
            throw new ProtocolException($"{what}: not one, or cut off");
        }

        ReadOnlySpan<byte> covered = bytes[..^sizeof(uint)];
        if (BinaryPrimitives.ReadUInt32LittleEndian(bytes[covered.Length..]) != FrameFormat.Checksum(covered))
        {
            throw new ProtocolException($"{what}: the checksum does not match");
        }

        var reader = new WireReader(covered[magic.Length..], what);
        version = reader.ReadUInt32();
        return version >= 1 && version <= newest ? reader
            : throw new ProtocolException($"{what}: version {version}; this program reads up to version {newest}");
    }

    /// <summary>Begins such a file; the fields follow.</summary>
    public static FrameWriter Begin(ReadOnlySpan<byte> magic, uint version)
    {
        var writer = new FrameWriter();
        writer.WriteBytes(magic);
        writer.WriteUInt32(version);
        return writer;
    }

    /// <summary>Ends it after its last field.</summary>
    public static byte[] End(FrameWriter writer)
    {
        writer.WriteUInt32(FrameFormat.Checksum(writer.Written.Span));
        return writer.Written.ToArray();
    }
}
