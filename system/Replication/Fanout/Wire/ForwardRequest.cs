using System.Text;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Fanout.Wire;

/// <summary>A command that a member proposes on behalf of a client.</summary>
internal readonly record struct ForwardRequest(string ReplyTo, ulong Ticket, ReadOnlyMemory<byte> Command)
{
    /// <summary>Longest identity, as in ZeroMQ.</summary>
    public const int ReplyToBytesMax = 255;

    /// <summary>The cluster to which the sender belongs, if the upper half of the ticket is a <see cref="ClusterTag"/>.</summary>
    public int? SenderTag => unchecked((int)(Ticket >> 32)) is var tag && ClusterTag.IsTag(tag) && tag != ClusterTag.Unknown ? tag : null;

    public static ulong TicketOf(int senderTag, uint number) => ((ulong)unchecked((uint)senderTag) << 32) | number;

    public byte[] Encode()
    {
        int text = Encoding.UTF8.GetByteCount(ReplyTo);
        var writer = new FanoutWriter(FanoutKind.Forward, sizeof(ushort) + text + sizeof(ulong) + Command.Length);
        writer.WriteUInt16((ushort)text);
        writer.WriteBytes(Encoding.UTF8.GetBytes(ReplyTo));
        writer.WriteUInt64(Ticket);
        writer.WriteBytes(Command.Span);
        return writer.Finish();
    }

    /// <exception cref="ProtocolException">The payload is malformed.</exception>
    public static ForwardRequest Decode(ReadOnlyMemory<byte> payload)
    {
        WireReader reader = FanoutReader.Body(payload.Span, "forward");
        string replyTo = reader.ReadText(ReplyToBytesMax);
        ulong ticket = reader.ReadUInt64();
        return replyTo.Length > 0 && reader.Remaining > 0
            ? new ForwardRequest(replyTo, ticket, payload[^reader.Remaining..])
            : throw new ProtocolException("forward: the reply address or the command is empty");
    }
}
