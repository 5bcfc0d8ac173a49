using System.Text;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Discovery;

/// <summary>Requests a node's own record, and optionally the members that it knows. Self-contained: no handshake precedes it.</summary>
/// <param name="Version">The discovery protocol version; a node serves only its own version.</param>
/// <param name="ClusterId">Must match the responder's cluster.</param>
/// <param name="To">The intended node, so that a wrong address is detected; 0 for any node.</param>
/// <param name="WantsList">Whether the answer should list the other members.</param>
/// <param name="Announced">The requester's own record, as an announcement; null for a client.</param>
internal readonly record struct DiscoveryRequest(
    ushort Version, string ClusterId, int To, bool WantsList, MemberRecord? Announced) : IFramePayload
{
    public const ushort CurrentVersion = 1;

    /// <summary>The first four bytes of requests and answers: "SGD1".</summary>
    public const uint Magic = 0x31444753;

    /// <summary>Maximum request size; nothing larger is read from an unknown peer.</summary>
    public const int BytesMax = 1024;

    private const int FixedLength = sizeof(uint) + sizeof(ushort) + sizeof(ushort) + sizeof(int) + 1 + 1;

    public FrameKind Kind => FrameKind.DiscoveryRequest;

    public int Length =>
        FixedLength + Encoding.UTF8.GetByteCount(ClusterId) + (Announced is { } record ? MemberRecordCodec.LengthOf(record) : 0);

    /// <exception cref="ProtocolException">The payload is malformed.</exception>
    public static DiscoveryRequest Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "discovery request");
        if (reader.ReadUInt32() != Magic)
        {
            throw new ProtocolException("discovery request: wrong magic number: the caller speaks another protocol");
        }

        ushort version = reader.ReadUInt16();
        string clusterId = reader.ReadText(HandshakeRequest.ClusterIdBytesMax);
        if (version != CurrentVersion)
        {
            // The rest is in an unknown format. Magic, version and cluster id have the same position in every version.
            return new DiscoveryRequest(version, clusterId, 0, false, null);
        }

        int to = reader.ReadInt32();
        bool wantsList = reader.ReadBool();
        MemberRecord? announced = reader.ReadBool() ? MemberRecordCodec.Read(ref reader) : null;
        reader.End();
        return new DiscoveryRequest(version, clusterId, to, wantsList, announced);
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt32(Magic);
        writer.WriteUInt16(Version);
        writer.WriteText(ClusterId);
        writer.WriteInt32(To);
        writer.WriteBool(WantsList);
        writer.WriteBool(Announced is not null);
        if (Announced is { } record)
        {
            MemberRecordCodec.Write(writer, record);
        }
    }
}
