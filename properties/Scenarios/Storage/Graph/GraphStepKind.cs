namespace SimGraph.Properties.Storage.Graph;

internal enum GraphStepKind
{
    /// <summary>Logs commands together, and applies them in order as they become durable.</summary>
    Commands,

    Flush,

    Compact,

    /// <summary>Truncates the log up to the last entry that is durable in the tree.</summary>
    Truncate,

    /// <summary>Takes a snapshot for later steps to read.</summary>
    TakeSnapshot,

    /// <summary>Compares the snapshot with the model of that time, then releases it.</summary>
    CheckSnapshot,

    /// <summary>Exports the current graph or the snapshot, and imports the result.</summary>
    Transfer,

    /// <summary>Logs and applies one command whose elements are too large for a single import command.</summary>
    Bulk,

    /// <summary>Verifies the store and compares it with the model.</summary>
    Verify,
}
