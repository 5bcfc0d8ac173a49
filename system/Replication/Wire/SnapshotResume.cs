namespace SimGraph.Replication.Wire;

/// <summary>
/// The response to a <see cref="SnapshotHeader"/>: how much of that transfer the receiver already has from an earlier connection.
/// </summary>
/// <param name="Transfer">The transfer that the header named.</param>
/// <param name="DataLength">Total size of the chunks that the receiver has.</param>
/// <param name="DataHash">Their hash, as in <see cref="SnapshotEnd"/>.</param>
internal readonly record struct SnapshotResume(ulong Transfer, ulong DataLength, ulong DataHash) : IFramePayload
{
    public FrameKind Kind => FrameKind.SnapshotResume;

    public int Length => 3 * sizeof(ulong);

    /// <exception cref="ProtocolException">Not an answer to a snapshot header.</exception>
    public static SnapshotResume Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "snapshot resume");
        var resume = new SnapshotResume(reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadUInt64());
        reader.End();
        return resume;
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt64(Transfer);
        writer.WriteUInt64(DataLength);
        writer.WriteUInt64(DataHash);
    }
}
