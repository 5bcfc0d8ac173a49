namespace SimGraph.Storage.Graph;

/// <summary>A file of JSON lines could not be imported. The commands applied before the failure remain in effect.</summary>
public sealed class GraphImportException(long line, string reason, Exception? inner = null)
    : GraphStoreException($"Import, line {line}: {reason}.", inner!)
{
    /// <summary>The line number, from 1; one past the last line if the file ends too early.</summary>
    public long Line { get; } = line;

    public string Reason { get; } = reason;
}
