namespace SimGraph.Replication.Wire;

/// <summary>Ends a snapshot, with the expected length and hash of all its chunks.</summary>
/// <param name="DataLength">Bytes in all chunks.</param>
/// <param name="DataHash">
/// Chained XxHash3 of the chunks, each seeded with the previous hash (initially 0). Detects a missing chunk, or one from another transfer.
/// </param>
internal readonly record struct SnapshotEnd(ulong DataLength, ulong DataHash) : IFramePayload
{
    public FrameKind Kind => FrameKind.SnapshotEnd;

    public int Length => 2 * sizeof(ulong);

    /// <exception cref="ProtocolException">Not the end of a snapshot.</exception>
    public static SnapshotEnd Decode(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload, "snapshot end");
        var end = new SnapshotEnd(reader.ReadUInt64(), reader.ReadUInt64());
        reader.End();
        return end;
    }

    public void WriteTo(FrameWriter writer)
    {
        writer.WriteUInt64(DataLength);
        writer.WriteUInt64(DataHash);
    }
}
