using System.Text;

namespace SimGraph.Replication.Wire;

/// <summary>The accepting side's response to a <see cref="HandshakeRequest"/>.</summary>
/// <param name="Version">The acceptor's protocol version; in a reply to a client, the client's version.</param>
/// <param name="Node">The acceptor.</param>
/// <param name="Verdict">The connection ends unless this is Accepted.</param>
/// <param name="Reason">Why it was refused; empty when accepted.</param>
/// <param name="Folder">The acceptor's data folder. For a client it names only the cluster; null for one of version 4.</param>
internal readonly record struct HandshakeReply(
    ushort Version, int Node, HandshakeVerdict Verdict, string Reason, FolderClaim? Folder = null) : IFramePayload
{
    /// <summary>
    /// From this version in a reply to a peer on, the acceptor applies entries of the kinds 3 and 4. A request never has it, because older
    /// nodes would refuse it.
    /// </summary>
    public const ushort PeerVersion = 6;

    /// <summary>The reason with which nodes of all releases refuse a request for a cluster of another name.</summary>
    public const string OtherName = "another cluster";

    /// <summary>Longest reason in UTF-8 bytes.</summary>
    public const int ReasonBytesMax = 512;

    private const int FixedLength = sizeof(uint) + sizeof(ushort) + sizeof(int) + 1 + sizeof(ushort);

    public FrameKind Kind => FrameKind.HandshakeReply;

    public int Length => FixedLength + Encoding.UTF8.GetByteCount(Reason) + (Folder is null ? 0 : FolderClaim.Length);

    /// <exception cref="ProtocolException">Not a handshake reply.</exception>
    public static HandshakeReply Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "handshake reply");
        if (reader.ReadUInt32() != HandshakeRequest.Magic)
        {
            throw new ProtocolException("handshake reply: wrong magic number: the other side speaks another protocol");
        }

        var reply = new HandshakeReply(
            reader.ReadUInt16(), reader.ReadInt32(), (HandshakeVerdict)reader.ReadByte(), reader.ReadText(ReasonBytesMax));
        if (reader.Remaining > 0)
        {
            reply = reply with { Folder = FolderClaim.Read(ref reader) };
        }

        reader.End();
        return reply.Verdict <= HandshakeVerdict.Busy ? reply
            : throw new ProtocolException($"handshake reply: unknown verdict {(byte)reply.Verdict}");
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt32(HandshakeRequest.Magic);
        writer.WriteUInt16(Version);
        writer.WriteInt32(Node);
        writer.WriteByte((byte)Verdict);
        writer.WriteText(Reason);
        Folder?.WriteTo(writer);
    }
}
