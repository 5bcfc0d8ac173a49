// An open file stays writable after it has been deleted or replaced, so no write shows that the log is gone. This class looks at the
// folder by name, as the next start would: the segments that the mark needs must exist, and must hold the batches that were written.

using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Log;

/// <summary>Checks the files of an open log. The flusher reports its marks, and one other task checks.</summary>
internal sealed class MarkedFiles(IDisk disk, string directory, MarkedFiles.Extent opened)
{
    private volatile Extent _newest = opened;
    private Extent _checked = opened;

    /// <summary>Called before the segments that the mark no longer needs are deleted.</summary>
    public void Expect(Extent marked) => _newest = marked;

    /// <summary>Returns the path of a deleted or replaced file, or null. A segment that the log is deleting can be returned once.</summary>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task<string?> FindLostAsync(CancellationToken cancellationToken)
    {
        Extent newest = _newest;
        DurableMark mark = newest.Mark;
        IReadOnlyList<string> names = await disk.ListAsync(directory, cancellationToken);
        string? lost = null;
        for (ulong sequence = mark.Oldest; sequence <= mark.Sequence; sequence++)
        {
            lost ??= names.Contains(SegmentName.Of(sequence)) ? null : SegmentName.Of(sequence);
        }

        // A file that is overwritten in place still gets the newest batch, but lacks that of the previous check.
        Extent[] extents = [_checked, newest];
        foreach (Extent extent in extents.Distinct().Where(one => one.BatchStart > 0 && one.Mark.Sequence >= mark.Oldest))
        {
            lost ??= await HoldsBatchAsync(extent, cancellationToken) ? null : SegmentName.Of(extent.Mark.Sequence);
        }

        lost ??= names.Contains(MarkFile.Name) ? null : MarkFile.Name;
        _checked = lost is null ? newest : _checked;
        return lost is null ? null : DiskPath.Join(directory, lost);
    }

    /// <summary>Records a cut in whatever log has the name by now. Call it only after the log has stopped.</summary>
    /// <param name="term">The term of the cut.</param>
    /// <param name="keepsEnd">Whether the mark still says how far the log must reach.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task RecordCutAsync(ulong term, bool keepsEnd, CancellationToken cancellationToken)
    {
        // Without any file, the next start needs no record to refuse the folder.
        if ((await disk.ListAsync(directory, cancellationToken)).Count > 0)
        {
            string path = DiskPath.Join(directory, MarkFile.Name);
            DurableMark mark = keepsEnd && await SmallFile.ReadAsync(disk, path, DurableMark.Bytes, cancellationToken) is { } bytes
                ? DurableMark.TryDecode(bytes.Span, path) ?? default : default;
            await SmallFile.ReplaceAsync(disk, path, (mark with { Cut = new(term, NeedsNewTerm: true) }).Encode(), cancellationToken);
        }
    }

    private async Task<bool> HoldsBatchAsync(Extent extent, CancellationToken cancellationToken)
    {
        ulong sequence = extent.Mark.Sequence;
        await using IFile file = await disk.OpenAsync(
            DiskPath.Join(directory, SegmentName.Of(sequence)), FileOpenMode.Existing, cancellationToken);
        byte[] bytes = new byte[RecordHeader.Bytes];
        await file.ReadAsync(extent.BatchStart, bytes, cancellationToken);
        return RecordHeader.TryRead(bytes, RecordHeader.SeedOf(sequence), out RecordHeader first) && first.BatchStart == extent.BatchStart;
    }

    /// <param name="Mark">A durable mark.</param>
    /// <param name="BatchStart">The offset of the last batch before it; 0 if its segment has none.</param>
    internal sealed record Extent(DurableMark Mark, long BatchStart);
}
