namespace SimGraph.Storage.Audit;

/// <summary>An entry in the list of the log's files.</summary>
/// <param name="First">Sequence number of the file's first line.</param>
/// <param name="Compressed">Whether the file is compressed.</param>
/// <param name="Bytes">Length on disk; for the newest file, the length of the durable part.</param>
internal sealed record AuditFile(ulong First, bool Compressed, long Bytes)
{
    /// <summary>When the last line was written; null if that has not been looked up.</summary>
    public DateTimeOffset? LastTime { get; init; }
}
