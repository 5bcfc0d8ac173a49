namespace SimGraph.Storage.Log;

/// <summary>
/// The data that one append makes durable, in the order state, start, entries. A crash before the append completes may leave any prefix of
/// that order. The referenced memory must not change until the append has completed.
/// </summary>
public sealed record LogBatch
{
    /// <summary>
    /// Opaque consensus state (term and vote); recovery returns the newest. Null leaves the state unchanged. Note that a null array
    /// converts to an empty state, not to null.
    /// </summary>
    public ReadOnlyMemory<byte>? State { get; init; }

    /// <summary>If not 0, a <see cref="TailCut"/> in this term is recorded first, because the owner knows that entries are lost.</summary>
    public ulong LostTerm { get; init; }

    /// <summary>
    /// Moves the start of the log to this position, because a snapshot covers the earlier entries. Entries up to the position are
    /// discarded, and all entries are discarded if the log has no entry with exactly this index and term. A position at or before the
    /// current start changes nothing.
    /// </summary>
    public LogPosition? Start { get; init; }

    /// <summary>
    /// Entries to append. Each index must be after the start and at most one past the last entry. An entry with an existing index replaces
    /// that entry and removes all later ones.
    /// </summary>
    public IReadOnlyList<LogEntry> Entries { get; init; } = [];
}
