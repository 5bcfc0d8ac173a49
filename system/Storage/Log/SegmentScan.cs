namespace SimGraph.Storage.Log;

/// <summary>The result of reading a segment.</summary>
/// <param name="GoodBytes">Length of the intact prefix.</param>
/// <param name="LastBatchStart">Offset of the last intact record's batch; 0 if that record is in the head.</param>
/// <param name="FileBytes">Length of the file.</param>
/// <param name="DamagedBytes">Number of bytes after the intact prefix, excluding preallocated zeros: a torn tail or corruption.</param>
/// <param name="Header">The segment's header; meaningless unless the head is intact.</param>
/// <param name="HeadIsIntact">False if the header or a record of the head is damaged.</param>
/// <param name="Damage">Description of the damage at <paramref name="GoodBytes"/>; null if the segment is intact.</param>
internal sealed record SegmentScan(
    long GoodBytes, long LastBatchStart, long FileBytes, long DamagedBytes, SegmentHeader Header, bool HeadIsIntact, string? Damage)
{
    /// <summary>Whether the bad record cannot be the result of an interrupted write.</summary>
    public bool WasComplete { get; init; }

    /// <summary>
    /// True if the segment may have been sealed at this length. Truncated zeros can reappear: the flush of the truncation fails, the next
    /// process sees the truncated file, and then the power fails.
    /// </summary>
    public bool EndsAt(long bytes) => bytes == FileBytes || (bytes == GoodBytes && Damage is null);
}
