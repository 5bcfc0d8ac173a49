namespace SimGraph.Storage.Log;

/// <summary>
/// The effect of a new start on the entries. It is determined when the batch is accepted and is persisted, because by the time of recovery
/// the entry at the start may have been deleted with its segment.
/// </summary>
internal enum StartEffect
{
    /// <summary>No effect: the batch has no start, or the log already begins there or later.</summary>
    None,

    /// <summary>Entries up to the start are discarded.</summary>
    KeepsLaterEntries,

    /// <summary>All entries are discarded.</summary>
    ForgetsAll,
}
