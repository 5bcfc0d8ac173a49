using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Backup.Wire;

/// <summary>Answer to <see cref="BackupAction.Chunk"/>.</summary>
/// <param name="Number">The chunk number, starting at 0.</param>
/// <param name="IsLast">Whether this is the last chunk of the state.</param>
/// <param name="StateLength">In the last chunk, the total size of all chunks; otherwise 0.</param>
/// <param name="StateHash">In the last chunk, the hash of all chunks, computed as for a snapshot; otherwise 0.</param>
/// <param name="Data">Key-value pairs as in a snapshot chunk; only the last chunk may be empty.</param>
internal readonly record struct ChunkAnswer(uint Number, bool IsLast, ulong StateLength, ulong StateHash, ReadOnlyMemory<byte> Data)
{
    public const int HeadBytes = sizeof(uint) + 1 + (2 * sizeof(ulong));

    /// <exception cref="ProtocolException">The body is malformed.</exception>
    public static ChunkAnswer Decode(ReadOnlyMemory<byte> body)
    {
        var reader = new WireReader(body.Span, "chunk of a backup");
        var answer = new ChunkAnswer(
            reader.ReadUInt32(), reader.ReadBool(), reader.ReadUInt64(), reader.ReadUInt64(), body[^reader.Remaining..]);
        return answer.Data.IsEmpty && !answer.IsLast ? throw new ProtocolException("chunk of a backup: empty, and not the last") : answer;
    }

    public byte[] Encode()
    {
        var writer = new FrameWriter();
        writer.WriteUInt32(Number);
        writer.WriteBool(IsLast);
        writer.WriteUInt64(StateLength);
        writer.WriteUInt64(StateHash);
        writer.WriteBytes(Data.Span);
        return writer.Written.ToArray();
    }
}
