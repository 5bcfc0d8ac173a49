namespace SimGraph.Storage.Lsm.Tables;

/// <summary>A summary of a table's contents. The manifest stores it with the table's number.</summary>
/// <param name="Length">Length of the file.</param>
/// <param name="Entries">Number of versions, including deletes but not range tombstones.</param>
/// <param name="Deletes">How many of the versions are deletes.</param>
/// <param name="SmallestKey">Smallest key of a version, or start of a range tombstone.</param>
/// <param name="LargestKey">Largest key of a version, or end of a range tombstone (which the tombstone itself does not cover).</param>
/// <param name="SmallestSequence">Smallest sequence of a version or range tombstone.</param>
/// <param name="LargestSequence">Largest sequence of a version or range tombstone.</param>
/// <param name="RawKeyBytes">Bytes of all keys of versions, before prefix compression.</param>
/// <param name="RawValueBytes">Bytes of all values.</param>
/// <param name="RangeTombstones">Number of range tombstones.</param>
internal sealed record TableSummary(
    long Length,
    long Entries,
    long Deletes,
    ReadOnlyMemory<byte> SmallestKey,
    ReadOnlyMemory<byte> LargestKey,
    ulong SmallestSequence,
    ulong LargestSequence,
    long RawKeyBytes,
    long RawValueBytes,
    int RangeTombstones);
