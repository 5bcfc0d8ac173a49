// The frame, little-endian: 4 bytes payload length, 1 byte kind, payload, 4 bytes CRC-32C over length, kind and payload. The length is
// bounded before anything is allocated for it. TCP's own checksum is weak and ends at the network card; ours goes from encoder to decoder.

using SimGraph.Storage;

namespace SimGraph.Replication.Wire;

/// <summary>Sizes and checksum of a frame.</summary>
internal static class FrameFormat
{
    public const int HeaderLength = 5;

    public const int TrailerLength = 4;

    /// <summary>Bytes of a frame that are not payload.</summary>
    public const int Overhead = HeaderLength + TrailerLength;

    /// <summary>Largest payload unless configured otherwise: 4 MiB.</summary>
    public const int DefaultPayloadMax = 4 * 1024 * 1024;

    /// <summary>Largest payload of a handshake; nothing larger is read from an unknown peer.</summary>
    public const int HandshakePayloadMax = 1024;

    /// <summary>CRC-32C (Castagnoli) of the bytes.</summary>
    public static uint Checksum(ReadOnlySpan<byte> bytes) => Crc32C.Compute(bytes);
}
