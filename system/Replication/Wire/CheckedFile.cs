using System.Buffers.Binary;

namespace SimGraph.Replication.Wire;

/// <summary>
/// The common format of small files: an 8-byte magic number, a version, the fields, and a checksum of all preceding bytes.
/// </summary>
internal static class CheckedFile
{
    private const int LengthMin = sizeof(ulong) + (2 * sizeof(uint));

    /// <summary>Checks the magic number, checksum and version, and returns a reader for the fields.</summary>
    /// <exception cref="ProtocolException">The file has another kind or version, or is damaged.</exception>
    public static WireReader Open(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> magic, uint version, string what) =>
        Open(bytes, magic, version, what, out _);

    /// <summary>Opens a file of any version from 1 to <paramref name="newest"/>, and returns that version.</summary>
    /// <exception cref="ProtocolException">The file has another kind or version, or is damaged.</exception>
    public static WireReader Open(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> magic, uint newest, string what, out uint version)
    {
        if (bytes.Length < LengthMin || !bytes.StartsWith(magic))
        {
            throw new ProtocolException($"{what}: wrong kind of file, or truncated");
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

    /// <summary>Writes the magic number and the version; the fields follow.</summary>
    public static FrameWriter Begin(ReadOnlySpan<byte> magic, uint version)
    {
        var writer = new FrameWriter();
        writer.WriteBytes(magic);
        writer.WriteUInt32(version);
        return writer;
    }

    /// <summary>Appends the checksum after the last field.</summary>
    public static byte[] End(FrameWriter writer)
    {
        writer.WriteUInt32(FrameFormat.Checksum(writer.Written.Span));
        return writer.Written.ToArray();
    }
}
