namespace SimGraph.Properties.Storage.Wal;

/// <summary>What an operation of a log's workload does.</summary>
internal enum WalOperationKind
{
    /// <summary>Appends entries after the last one, without waiting.</summary>
    Append,

    /// <summary>Appends an entry and lets the log assign its index.</summary>
    AppendNext,

    /// <summary>Appends a batch that leaves a gap. It must be refused and must never appear.</summary>
    Refused,

    /// <summary>Appends entries that replace the last ones.</summary>
    Overwrite,

    /// <summary>Appends a state. Half of these calls are cancelled at once, and awaited.</summary>
    State,

    /// <summary>Appends a state with entries.</summary>
    StateAndEntries,

    /// <summary>Moves the start to an entry of the log.</summary>
    Start,

    /// <summary>Moves the start past the log's end, which discards all entries.</summary>
    Install,

    /// <summary>Deletes segments before the start.</summary>
    Truncate,

    /// <summary>Waits until everything appended so far is acknowledged. After half of these, the log is idle for a while.</summary>
    Settle,
}
