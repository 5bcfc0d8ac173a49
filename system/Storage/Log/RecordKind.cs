namespace SimGraph.Storage.Log;

/// <summary>The type of a record in a segment. Values are part of the on-disk format.</summary>
internal enum RecordKind : byte
{
    /// <summary>Opaque consensus state.</summary>
    State = 1,

    /// <summary>A new start; later entries are kept.</summary>
    StartKeepingEntries = 2,

    /// <summary>A new start; all entries are discarded.</summary>
    StartForgettingEntries = 3,

    Entry = 4,
}
