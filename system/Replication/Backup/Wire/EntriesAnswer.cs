using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Wire;

/// <summary>Answer to <see cref="BackupAction.Entries"/>.</summary>
/// <param name="Outcome">Whether entries were found, and if not, why.</param>
/// <param name="Applied">The last entry that the member applied.</param>
/// <param name="Digest">Digest of the member's state at that entry.</param>
/// <param name="Entries">Contiguous entries that the member has applied, starting right after the requested position.</param>
internal sealed record EntriesAnswer(EntriesOutcome Outcome, LogPosition Applied, UInt128 Digest, IReadOnlyList<LogEntry> Entries)
{
    private const int HeadBytes = 1 + (4 * sizeof(ulong));

    /// <param name="body">The response body.</param>
    /// <param name="previous">The position in the request.</param>
    /// <exception cref="ProtocolException">The body is malformed.</exception>
    public static EntriesAnswer Decode(ReadOnlyMemory<byte> body, LogPosition previous)
    {
        var reader = new WireReader(body.Span, "entries of a backup");
        var outcome = (EntriesOutcome)reader.ReadByte();
        LogPosition applied = reader.ReadPosition();
        UInt128 digest = reader.ReadUInt128();
        LogEntry[] entries = EntryRun.Read(ref reader, body, previous.Index + 1);
        if (!Enum.IsDefined(outcome) || (outcome == EntriesOutcome.Found) != (entries.Length > 0))
        {
            throw new ProtocolException($"entries of a backup: {entries.Length} with outcome {(byte)outcome}");
        }

        ulong term = previous.Term;
        foreach (LogEntry entry in entries)
        {
            if (entry.Term < term || entry.Index > applied.Index)
            {
                throw new ProtocolException(
                    $"entries of a backup: entry {entry.Index} of term {entry.Term} after term {term}, from a member that applied "
                        + $"{applied}");
            }

            term = entry.Term;
        }

        return new EntriesAnswer(outcome, applied, digest, entries);
    }

    public byte[] Encode()
    {
        int length = EntryRun.LengthOf(Entries);
        var writer = new FrameWriter();
        writer.WriteByte((byte)Outcome);
        writer.WriteUInt64(Applied.Index);
        writer.WriteUInt64(Applied.Term);
        writer.WriteUInt128(Digest);
        EntryRun.Write(writer.GetSpan(length), Entries);
        writer.Advance(length);
        byte[] body = writer.Written.ToArray();
        Runtime.Invariant.Check(body.Length == HeadBytes + length, "the encoded entries of a backup have the computed length");
        return body;
    }
}
