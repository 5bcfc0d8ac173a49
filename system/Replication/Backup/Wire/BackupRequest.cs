using System.Buffers.Binary;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Wire;

/// <summary>
/// Body of a client request of kind Backup: action u8, then the number u32 for a chunk, or the preceding position for entries.
/// </summary>
/// <param name="Action">The requested action.</param>
/// <param name="Number">The chunk number, starting at 0.</param>
/// <param name="Previous">The last entry that the client has; (0, 0) before the first.</param>
internal readonly record struct BackupRequest(BackupAction Action, uint Number = 0, LogPosition Previous = default)
{
    private const ulong NoTerm = ulong.MaxValue;
    private const ulong WholeLogFlag = 1ul << 63;

    public bool IsForDigest => Action == BackupAction.Entries && Previous.Term == NoTerm;

    /// <summary>The position in a request of <see cref="ForWholeLogAfter"/>; null for other requests.</summary>
    public LogPosition? WholeLogAfter =>
        Previous.Term is >= WholeLogFlag and not NoTerm ? new LogPosition(Previous.Index, Previous.Term - WholeLogFlag) : null;

    /// <summary>
    /// Asks for the position and digest at an index; a member that lacks them answers with its newest ones. It is a request for the
    /// entries after a term that no log has, because older members would close the connection on a new action.
    /// </summary>
    public static BackupRequest ForDigestAt(ulong index) => new(BackupAction.Entries, Previous: new LogPosition(index, NoTerm));

    /// <summary>Asks for entries that need not be committed. An older member sees a term that no log has, and sends none.</summary>
    public static BackupRequest ForWholeLogAfter(LogPosition previous) =>
        new(BackupAction.Entries, Previous: new LogPosition(previous.Index, previous.Term + WholeLogFlag));

    /// <exception cref="ProtocolException">The body is malformed.</exception>
    public static BackupRequest Decode(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body, "backup request");
        var action = (BackupAction)reader.ReadByte();
        BackupRequest request = action switch
        {
            BackupAction.Freeze or BackupAction.Release => new BackupRequest(action),
            BackupAction.Chunk => new BackupRequest(action, reader.ReadUInt32()),
            BackupAction.Entries => new BackupRequest(action, Previous: reader.ReadPosition()),
            _ => throw new ProtocolException($"backup request: unknown action {(byte)action}"),
        };
        reader.End();
        return request;
    }

    public byte[] Encode()
    {
        switch (Action)
        {
            case BackupAction.Chunk:
                byte[] chunk = new byte[1 + sizeof(uint)];
                chunk[0] = (byte)Action;
                BinaryPrimitives.WriteUInt32LittleEndian(chunk.AsSpan(1), Number);
                return chunk;
            case BackupAction.Entries:
                byte[] entries = new byte[1 + (2 * sizeof(ulong))];
                entries[0] = (byte)Action;
                BinaryPrimitives.WriteUInt64LittleEndian(entries.AsSpan(1), Previous.Index);
                BinaryPrimitives.WriteUInt64LittleEndian(entries.AsSpan(1 + sizeof(ulong)), Previous.Term);
                return entries;
            default:
                return [(byte)Action];
        }
    }
}
