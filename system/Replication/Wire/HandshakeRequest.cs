using System.Text;
using SimGraph.Cluster.Consensus;

namespace SimGraph.Replication.Wire;

/// <summary>The first frame that the dialling side sends.</summary>
/// <param name="Version">Protocol version; the acceptor refuses versions that it does not support.</param>
/// <param name="Role">Peer or client.</param>
/// <param name="From">The dialling node; 0 for a client.</param>
/// <param name="To">The intended node, so that a wrong address is detected; 0 for any node.</param>
/// <param name="ClusterId">Must match the acceptor's cluster.</param>
/// <param name="Address">
/// The dialling node's listen address, so that an acceptor that does not know it as a member yet can respond; empty for a client.
/// </param>
/// <param name="Folder">The dialling node's data folder; the default value for a client.</param>
internal readonly record struct HandshakeRequest(
    ushort Version, HandshakeRole Role, int From, int To, string ClusterId, string Address = "",
    FolderClaim Folder = default) : IFramePayload
{
    public const ushort CurrentVersion = 5;

    /// <summary>The oldest version whose clients are served; nodes need the current one.</summary>
    public const ushort ClientVersionMin = 4;

    /// <summary>From this version on, both handshake frames between peers carry a <see cref="FolderClaim"/>.</summary>
    public const ushort FolderVersion = 5;

    /// <summary>First four bytes of both handshakes: "SGR1".</summary>
    public const uint Magic = 0x31524753;

    /// <summary>Longest cluster id in UTF-8 bytes.</summary>
    public const int ClusterIdBytesMax = 128;

    // Older versions are still decoded, so that they can be refused with a reason.
    private const ushort AddressVersion = 3;

    private const int FixedLength = sizeof(uint) + sizeof(ushort) + 1 + sizeof(int) + sizeof(int) + sizeof(ushort);

    public FrameKind Kind => FrameKind.HandshakeRequest;

    public int Length => FixedLength + Encoding.UTF8.GetByteCount(ClusterId) +
        (Version >= AddressVersion ? sizeof(ushort) + Encoding.UTF8.GetByteCount(Address) : 0)
            + (HasFolder(Version, Role) ? FolderClaim.Length : 0);

    /// <summary>Whether a handshake holds a <see cref="FolderClaim"/>.</summary>
    public static bool HasFolder(ushort version, HandshakeRole role) => version >= FolderVersion && role == HandshakeRole.Peer;

    /// <exception cref="ProtocolException">Not a handshake.</exception>
    public static HandshakeRequest Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "handshake request");
        if (reader.ReadUInt32() != Magic)
        {
            throw new ProtocolException("handshake request: wrong magic number: the caller speaks another protocol");
        }

        ushort version = reader.ReadUInt16();
        byte role = reader.ReadByte();
        int from = reader.ReadInt32();
        int to = reader.ReadInt32();
        string clusterId = reader.ReadText(ClusterIdBytesMax);
        string address = string.Empty;
        if (version >= AddressVersion)
        {
            address = reader.ReadText(Membership.AddressBytesMax);
        }

        FolderClaim folder = HasFolder(version, (HandshakeRole)role) ? FolderClaim.Read(ref reader) : default;
        reader.End();
        if (role is not ((byte)HandshakeRole.Peer or (byte)HandshakeRole.Client))
        {
            throw new ProtocolException($"handshake request: unknown role {role}");
        }

        return new HandshakeRequest(version, (HandshakeRole)role, from, to, clusterId, address, folder);
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt32(Magic);
        writer.WriteUInt16(Version);
        writer.WriteByte((byte)Role);
        writer.WriteInt32(From);
        writer.WriteInt32(To);
        writer.WriteText(ClusterId);
        if (Version >= AddressVersion)
        {
            writer.WriteText(Address);
        }

        if (HasFolder(Version, Role))
        {
            Folder.WriteTo(writer);
        }
    }
}
