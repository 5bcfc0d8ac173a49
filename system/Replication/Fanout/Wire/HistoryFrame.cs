using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Messaging;

namespace SimGraph.Replication.Fanout.Wire;

/// <summary>
/// A frame before the payload of an answer, with a position in the member's history. Sockets reconnect silently, so each answer has to say
/// where it comes from. Older programs would drop such an answer, so it is sent only if the number of the request asks for it.
/// </summary>
internal static class HistoryFrame
{
    /// <summary>The bit of a request's number that asks for the frame. Older members echo it.</summary>
    public const ulong Wanted = 1ul << 63;

    public static bool IsWantedBy(ulong request) => request >= Wanted;

    /// <summary>Addresses an answer, and adds the frame if the request has asked for it.</summary>
    public static Message Answer(ReadOnlyMemory<byte> peer, ulong request, HistoryPosition history, byte[] payload) =>
        IsWantedBy(request) ? new Message(peer, Encode(history), payload) : new Message(peer, payload);

    public static byte[] Encode(HistoryPosition history)
    {
        ClusterUid cluster = history.Cluster ?? default;
        var writer = new FanoutWriter(FanoutKind.History, ((history.Digest is null ? 3 : 5) * sizeof(ulong)) + 1);
        writer.WriteUInt64(cluster.Value);
        writer.WriteByte(cluster.IsOriginal ? (byte)1 : (byte)0);
        writer.WriteUInt64(history.Position.Index);
        writer.WriteUInt64(history.Position.Term);
        if (history.Digest is { } digest)
        {
            writer.WriteUInt64((ulong)(digest & ulong.MaxValue));
            writer.WriteUInt64((ulong)(digest >> 64));
        }

        return writer.Finish();
    }

    /// <exception cref="ProtocolException">The frame is malformed.</exception>
    public static HistoryPosition Decode(ReadOnlySpan<byte> frame)
    {
        WireReader reader = FanoutReader.KindOf(frame) == FanoutKind.History
            ? FanoutReader.Body(frame, "history") : throw new ProtocolException("history: a frame of another kind");
        var history = new HistoryPosition(
            new ClusterUid(reader.ReadUInt64(), reader.ReadBool()), reader.ReadPosition(),
            reader.Remaining > 0 ? reader.ReadUInt128() : null);
        reader.End();
        return history;
    }
}
