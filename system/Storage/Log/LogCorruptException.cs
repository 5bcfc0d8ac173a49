namespace SimGraph.Storage.Log;

/// <summary>
/// The log cannot be opened, because bytes that were once durable are damaged or missing. Nothing was changed on disk.
/// </summary>
public sealed class LogCorruptException(string file, long offset, string reason)
    : Exception(
        $"the write-ahead log is damaged: {file} at offset {offset}: {reason}. {DamageAdvice.Text}")
{
    /// <summary>Path of the damaged segment, or of the folder if a segment is missing.</summary>
    public string File { get; } = file;

    /// <summary>Where the damage begins.</summary>
    public long Offset { get; } = offset;

    public string Reason { get; } = reason;
}
