using SimGraph.Storage.Log;

namespace SimGraph.Replication.Wire;

/// <summary>
/// Announces a snapshot. The receiver answers with a <see cref="SnapshotResume"/>. The sender then sends the missing chunks in order, a
/// <see cref="SnapshotEnd"/>, and the core's InstallSnapshot message.
/// </summary>
/// <param name="Position">The last entry that the snapshot covers.</param>
/// <param name="Transfer">
/// Identifies this exact content and its division into chunks, so that a receiver can keep a partial copy when the transfer resumes. Never
/// 0.
/// </param>
internal readonly record struct SnapshotHeader(LogPosition Position, ulong Transfer) : IFramePayload
{
    public FrameKind Kind => FrameKind.SnapshotHeader;

    public int Length => 3 * sizeof(ulong);

    /// <exception cref="ProtocolException">Not a snapshot header.</exception>
    public static SnapshotHeader Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "snapshot header");
        var header = new SnapshotHeader(new LogPosition(reader.ReadUInt64(), reader.ReadUInt64()), reader.ReadUInt64());
        reader.End();
        return header.Transfer != 0 ? header : throw new ProtocolException("snapshot header: transfers are numbered from 1");
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt64(Position.Index);
        writer.WriteUInt64(Position.Term);
        writer.WriteUInt64(Transfer);
    }
}
