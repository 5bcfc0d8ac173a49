using System.Text;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Discovery;

/// <summary>The answer to a <see cref="DiscoveryRequest"/>.</summary>
/// <param name="Version">The responder's discovery protocol version.</param>
/// <param name="Verdict">The responder's decision about the requester.</param>
/// <param name="KnownEpoch">The newest epoch of the requester that the responder knows; 0 if the requester did not announce itself.</param>
/// <param name="Reason">Why the requester is refused; empty if it is accepted.</param>
/// <param name="Own">The responder's own record; null if it refuses the request.</param>
/// <param name="Others">
/// The members that the responder considers healthy from direct contact: all on request, and the one that holds a refused identity.
/// </param>
internal readonly record struct DiscoveryAnswer(
    ushort Version, DiscoveryVerdict Verdict, ulong KnownEpoch, string Reason, MemberRecord? Own,
    IReadOnlyList<MemberRecord> Others) : IFramePayload
{
    /// <summary>Longest reason in UTF-8 bytes.</summary>
    public const int ReasonBytesMax = 2048;

    public const int BytesMax = FixedLength + ReasonBytesMax + ((MemberTableOptions.MembersLimit + 1) * MemberRecordCodec.BytesMax);

    private const int FixedLength = sizeof(uint) + sizeof(ushort) + 1 + sizeof(ulong) + sizeof(ushort) + 1 + sizeof(ushort);

    public FrameKind Kind => FrameKind.DiscoveryAnswer;

    public int Length
    {
        get
        {
            int length = FixedLength + Encoding.UTF8.GetByteCount(Reason) + (Own is null ? 0 : MemberRecordCodec.LengthOf(Own));
            foreach (MemberRecord record in Others)
            {
                length += MemberRecordCodec.LengthOf(record);
            }

            return length;
        }
    }

    /// <exception cref="ProtocolException">The payload is malformed.</exception>
    public static DiscoveryAnswer Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "discovery answer");
        if (reader.ReadUInt32() != DiscoveryRequest.Magic)
        {
            throw new ProtocolException("discovery answer: wrong magic number: the other side speaks another protocol");
        }

        ushort version = reader.ReadUInt16();
        byte verdict = reader.ReadByte();
        if (verdict > (byte)DiscoveryVerdict.Refused)
        {
            throw new ProtocolException($"discovery answer: unknown verdict {verdict}");
        }

        ulong knownEpoch = reader.ReadUInt64();
        string reason = reader.ReadText(ReasonBytesMax);
        MemberRecord? own = reader.ReadBool() ? MemberRecordCodec.Read(ref reader) : null;
        int count = reader.ReadUInt16();
        if (count > MemberTableOptions.MembersLimit)
        {
            throw new ProtocolException($"discovery answer: {count} members; at most {MemberTableOptions.MembersLimit} are allowed");
        }

        if (own is null != (verdict == (byte)DiscoveryVerdict.Refused))
        {
            throw new ProtocolException("discovery answer: the responder's record must be absent exactly when it refuses");
        }

        var others = new List<MemberRecord>();
        for (int i = 0; i < count; i++)
        {
            others.Add(MemberRecordCodec.Read(ref reader));
        }

        reader.End();
        return new DiscoveryAnswer(version, (DiscoveryVerdict)verdict, knownEpoch, reason, own, others);
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt32(DiscoveryRequest.Magic);
        writer.WriteUInt16(Version);
        writer.WriteByte((byte)Verdict);
        writer.WriteUInt64(KnownEpoch);
        writer.WriteText(Reason);
        writer.WriteBool(Own is not null);
        if (Own is { } own)
        {
            MemberRecordCodec.Write(writer, own);
        }

        writer.WriteUInt16(checked((ushort)Others.Count));
        foreach (MemberRecord record in Others)
        {
            MemberRecordCodec.Write(writer, record);
        }
    }
}
