namespace SimGraph.Storage.Lsm;

/// <summary>Bytes that were once durable are damaged, missing, or belong to another file. Nothing was changed on disk.</summary>
public sealed class LsmCorruptException(string file, long offset, string reason)
    : LsmException($"the tree is damaged: {file} at offset {offset}: {reason}. {DamageAdvice.Text}")
{
    /// <summary>Path of the damaged file, or of the folder if one is missing.</summary>
    public string File { get; } = file;

    /// <summary>Where the damage begins.</summary>
    public long Offset { get; } = offset;

    public string Reason { get; } = reason;
}
