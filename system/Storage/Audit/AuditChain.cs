namespace SimGraph.Storage.Audit;

/// <summary>Tracks the sequence number and previous hash that the next line must have. Not thread-safe.</summary>
internal sealed class AuditChain
{
    private ulong _batch;

    /// <param name="next">Sequence number of the next line.</param>
    /// <param name="previous">The previous hash that the next line must carry; null to trust the first line.</param>
    public AuditChain(ulong next, string? previous)
    {
        Next = next;
        Previous = previous;
    }

    public ulong Next { get; private set; }

    /// <summary>The previous hash that the next line must carry.</summary>
    public string? Previous { get; private set; }

    /// <summary>
    /// Advances the chain and returns null if the record is a valid next line; otherwise returns the reason why it is not.
    /// </summary>
    public string? TryAdvance(AuditRecord record, bool isFirstOfFile)
    {
        if (record.Sequence != Next)
        {
            return $"it is event {record.Sequence}, where event {Next} was expected";
        }

        if (Previous is not null && !string.Equals(record.Previous, Previous, StringComparison.Ordinal))
        {
            return "it is not chained to the line before: its previous hash differs";
        }

        if (record.Batch != record.Sequence && (isFirstOfFile || record.Batch != _batch))
        {
            return $"it claims to belong to batch {record.Batch}, which is not the batch of the previous line";
        }

        _batch = record.Batch;
        Previous = record.Hash;
        Next++;
        return null;
    }
}
