// Opens the log that a previous process left, however that process ended.
//
// Fault model. Between two flushes of a segment exactly one batch is in flight, so after a crash only the last batch can be torn, zeroed
// or partly missing; everything before it was durable. Hence:
//   - damage in a segment that has an intact successor is corruption: the successor was created after the last flush;
//   - damage in the last segment is corruption if a later batch or the DurableMark follows it, and otherwise a tail that is cut;
//   - a last segment whose head is damaged was never appended to and is removed, unless earlier segments were deleted: that happens only
//     after its head was durable.
// After a power loss, commands that were acknowledged after the mark and then damaged may look like a torn write. So every cut is
// recorded in the mark and reported to the owner (TailCut). Other damage (see TornWrites) is cut only if the owner agrees.
//
// The data read may exist only in the page cache: the previous process may have died between a write and its flush, or because the flush
// failed, and after a failed flush a later one proves nothing. Recovery therefore rewrites the last batch byte for byte and then flushes.
// The same applies to names. The name of a segment that was never appended to may not be durable, so the segment is recreated under a
// temporary name and renamed. Power loss may also undo a deletion, which leaves an old segment followed by a gap.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Log;

/// <summary>Recovers the segments of one folder. Used once. Changes nothing unless the log is sound.</summary>
internal sealed class LogRecoverer(IDisk disk, IProbes probes, WriteAheadLogOptions options, MarkFile marks, ILogger logger)
{
    private readonly LogReplay _replay = new();
    private Segment? _last;
    private Segment? _torn;

    private ulong CutTerm => Math.Max(marks.Mark.Cut.Term, _replay.Entries.Count > 0 ? _replay.Entries[^1].Term : _replay.Start.Term);

    /// <exception cref="LogCorruptException">Durable bytes are damaged or missing.</exception>
    /// <exception cref="DiskException">The disk failed.</exception>
    public async Task<RecoveredLog> RecoverAsync(CancellationToken cancellationToken)
    {
        await disk.CreateDirectoryAsync(options.Directory, cancellationToken);
        IReadOnlyList<string> names = await disk.ListAsync(options.Directory, cancellationToken);
        if (names.Contains(MarkFile.Name))
        {
            await marks.ReadAsync(cancellationToken);
        }

        List<ulong> sequences = SequencesOf(names);
        int afterGap = LeftoverSegments.CountIn(sequences);
        for (int i = afterGap; i < sequences.Count; i++)
        {
            await ReplaySegmentAsync(sequences[i], isLast: i == sequences.Count - 1, cancellationToken);
        }

        RequireMarkedRecords();
        string? reason = _replay.Finish();
        if (reason is null)
        {
            RequireOldestSegment();
        }

        RequireTornTail();
        if (afterGap > 0)
        {
            var leftovers = new LeftoverSegments(disk, options, sequences[..afterGap]);
            if (reason is not null || !await leftovers.AreCoveredAsync(_replay, cancellationToken))
            {
                ulong missing = sequences[afterGap - 1] + 1;
                throw new LogCorruptException(options.Directory, 0, $"segment {missing} is missing before segment {sequences[afterGap]}");
            }

            await leftovers.RemoveAsync(probes, logger, cancellationToken);
        }
        else if (reason is not null)
        {
            throw new LogCorruptException(options.Directory, 0, reason);
        }

        await RecordCutAsync(lacksMark: !names.Contains(MarkFile.Name) && CutTerm > 0, cancellationToken);
        long bytesCut = await RemoveTornSegmentAsync(cancellationToken);
        SegmentWriter segment = await (_last is null ? BeginFirstSegmentAsync(cancellationToken) : ResumeAsync(_last, cancellationToken));
        try
        {
            // The owner may now acknowledge a last batch that the previous process has written but not marked.
            ulong oldest = Math.Max(marks.Mark.Oldest, _replay.Segments.Oldest);
            await marks.WriteAsync(new DurableMark(segment.Sequence, segment.Length, oldest, marks.Mark.Cut), cancellationToken);
            return new RecoveredLog(_replay, segment, marks, bytesCut + (_last?.Scan.DamagedBytes ?? 0));
        }
        catch
        {
            await segment.DisposeAsync();
            throw;
        }
    }

    private void RequireMarkedRecords()
    {
        DurableMark mark = marks.Furthest;
        if (!mark.IsAfter(_last?.Sequence ?? 0, _last?.Scan.GoodBytes ?? 0))
        {
            return;
        }

        Segment? found = _torn?.Sequence == mark.Sequence ? _torn : _last?.Sequence == mark.Sequence ? _last : null;
        string damage = found is null ? "the segment is missing" : found.Scan.Damage ?? "its records end here";
        throw new LogCorruptException(
            PathOf(mark.Sequence), found?.Scan.GoodBytes ?? 0,
            $"{damage}, and {MarkFile.Name} shows that it was durable up to offset {mark.Offset}");
    }

    private void RequireTornTail()
    {
        if (_last is { Scan: { Damage: { } damage, WasComplete: true } scan }
            && options.MayCutDamage?.Invoke(_replay.Entries, CutTerm) != true)
        {
            throw new LogCorruptException(
                PathOf(_last.Sequence), scan.GoodBytes,
                $"{damage}, although the last write was complete (with --accept-cut-log {CutTerm}, a sole voter starts without it)");
        }
    }

    /// <summary>Later entries would show the gap, but the newest segment may have none.</summary>
    private void RequireOldestSegment()
    {
        // An older program deletes segments without moving the mark, but it begins a new segment first.
        DurableMark mark = marks.Mark;
        if (mark.Sequence == _last?.Sequence && mark.Oldest < _replay.Segments.Oldest)
        {
            throw new LogCorruptException(options.Directory, 0, $"segment {_replay.Segments.Oldest - 1} is missing");
        }
    }

    /// <summary>
    /// Records a cut before it is made, because afterwards nothing shows it. A damaged or deleted mark counts as a cut, because it may
    /// have recorded one.
    /// </summary>
    private async Task RecordCutAsync(bool lacksMark, CancellationToken cancellationToken)
    {
        if (marks.WasDamaged)
        {
            WriteAheadLogEvents.LogMarkDamaged(logger, marks.Path);
        }

        if (marks.WasDamaged || lacksMark || _last?.Scan.Damage is not null)
        {
            await marks.WriteAsync(marks.Mark with { Cut = new TailCut(CutTerm, NeedsNewTerm: true) }, cancellationToken);
        }
    }

    private static List<ulong> SequencesOf(IReadOnlyList<string> names)
    {
        var sequences = new List<ulong>();
        foreach (string name in names)
        {
            if (SegmentName.TryParse(name, out ulong sequence))
            {
                sequences.Add(sequence);
            }
        }

        sequences.Sort();
        return sequences;
    }

    private async Task ReplaySegmentAsync(ulong sequence, bool isLast, CancellationToken cancellationToken)
    {
        string path = PathOf(sequence);
        bool isOldest = _replay.Segments.Count == 0;
        await using IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        _replay.BeginSegment(sequence);
        var reader = new SegmentReader(file, sequence, options.RecordBytesMax);
        SegmentScan scan = await reader.ReplayAsync(_replay, cancellationToken);
        if (scan.HeadIsIntact && _last is { } before && !before.Scan.EndsAt(scan.Header.PreviousBytes))
        {
            throw new LogCorruptException(
                PathOf(before.Sequence), before.Scan.FileBytes,
                $"the next segment records that it ended at {scan.Header.PreviousBytes}");
        }

        if (scan.Damage is not null)
        {
            await JudgeDamageAsync(reader, path, scan, isLast, cancellationToken);
        }

        if (scan.HeadIsIntact)
        {
            _last = new Segment(sequence, scan);
        }
        else if (isOldest && sequence > 1)
        {
            throw new LogCorruptException(
                path, scan.GoodBytes, $"{scan.Damage}, and the segments before it, which could replace it, are gone");
        }
        else
        {
            _torn = new Segment(sequence, scan);
            _replay.Segments.RemoveCurrent();
        }
    }

    private static async Task JudgeDamageAsync(
        SegmentReader reader, string path, SegmentScan scan, bool isLast, CancellationToken cancellationToken)
    {
        if (!isLast)
        {
            throw new LogCorruptException(path, scan.GoodBytes, $"{scan.Damage}, and a later segment shows that it was durable");
        }

        long later = await reader.FindBatchAfterAsync(scan.GoodBytes, cancellationToken);
        if (later >= 0)
        {
            throw new LogCorruptException(
                path, scan.GoodBytes, $"{scan.Damage}, and a later batch (record at {later}) shows that it was durable");
        }
    }

    private async Task<long> RemoveTornSegmentAsync(CancellationToken cancellationToken)
    {
        if (_torn is not { } torn)
        {
            return 0;
        }

        string path = PathOf(torn.Sequence);
        probes.Reachable("wal.torn-segment-removed");
        WriteAheadLogEvents.LogSegmentRemoved(logger, path, torn.Scan.Damage!);
        await disk.DeleteAsync(path, cancellationToken);
        await disk.FlushDirectoryAsync(options.Directory, cancellationToken);
        return torn.Scan.FileBytes;
    }

    private async Task<SegmentWriter> BeginFirstSegmentAsync(CancellationToken cancellationToken)
    {
        const ulong First = 1;
        var encoder = new RecordEncoder(options);
        encoder.EncodeHead(First, previousBytes: 0, state: null, start: default);
        SegmentWriter segment = await SegmentWriter.CreateAsync(disk, options, First, encoder.Encoded, cancellationToken);
        _replay.Segments.Begin(First);
        return segment;
    }

    private async Task<SegmentWriter> ResumeAsync(Segment last, CancellationToken cancellationToken)
    {
        string path = PathOf(last.Sequence);
        SegmentScan scan = last.Scan;
        if (scan.Damage is not null)
        {
            probes.Reachable("wal.tail-cut");
            WriteAheadLogEvents.LogTailCut(logger, path, scan.GoodBytes, scan.DamagedBytes, scan.Damage);
        }
        else if (scan.FileBytes > scan.GoodBytes)
        {
            probes.Reachable("wal.zeros-kept");
        }

        IFile file = await disk.OpenAsync(path, FileOpenMode.Existing, cancellationToken);
        try
        {
            if (scan.LastBatchStart == 0)
            {
                byte[] head = await FileRewriting.ReadHeadAsync(file, scan.GoodBytes, cancellationToken);
                await file.DisposeAsync();
                return await SegmentWriter.RenewAsync(disk, options, last.Sequence, head, cancellationToken);
            }

            long fileBytes = scan.Damage is null ? scan.FileBytes : scan.GoodBytes;
            await ForceSetLengthAsync(file, fileBytes, cancellationToken);
            await FileRewriting.WriteAgainAsync(file, scan.LastBatchStart, scan.GoodBytes, cancellationToken);
            await file.FlushAsync(cancellationToken);
            await disk.FlushDirectoryAsync(options.Directory, cancellationToken);
            return SegmentWriter.Resume(file, options, scan, fileBytes);
        }
        catch
        {
            await file.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Sets the length even if the file already has it. The previous process may have truncated the file and then died of a failed flush,
    /// and no later flush makes that lost change durable. After a power failure the damaged tail would then reappear, after intact records
    /// and before newer segments.
    /// </summary>
    private static async Task ForceSetLengthAsync(IFile file, long bytes, CancellationToken cancellationToken)
    {
        try
        {
            await file.SetLengthAsync(bytes + 1, cancellationToken);
        }
        catch (DiskException exception) when (exception.Error == DiskError.Full)
        {
            // With no room for one more byte, the length stays as it is on disk.
        }

        await file.SetLengthAsync(bytes, cancellationToken);
    }

    private string PathOf(ulong sequence) => DiskPath.Join(options.Directory, SegmentName.Of(sequence));

    private sealed record Segment(ulong Sequence, SegmentScan Scan);
}
