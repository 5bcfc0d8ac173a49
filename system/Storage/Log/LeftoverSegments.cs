// Deleted segments can reappear: the folder flush after the deletion fails, the next process does not see the segments and deletes later
// ones, and then the power fails. Such segments precede a gap in the sequence numbers and hold nothing that is needed.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Probes;

namespace SimGraph.Storage.Log;

/// <summary>The segments before the last gap in a folder's sequence numbers.</summary>
internal sealed class LeftoverSegments(IDisk disk, WriteAheadLogOptions options, IReadOnlyList<ulong> sequences)
{
    /// <summary>Counts the ascending sequence numbers that precede the last gap.</summary>
    public static int CountIn(IReadOnlyList<ulong> sequences)
    {
        for (int i = sequences.Count - 1; i > 0; i--)
        {
            if (sequences[i] != sequences[i - 1] + 1)
            {
                return i;
            }
        }

        return 0;
    }

    /// <summary>
    /// Returns whether the log after the gap, which has no hole, proves that nothing before the gap is needed. If it has entries, they
    /// prove it, because they directly follow the start. If it has none, an entry before the gap that the start does not cover would be
    /// lost, unless a higher term replaced it.
    /// </summary>
    public async Task<bool> AreCoveredAsync(LogReplay afterGap, CancellationToken cancellationToken)
    {
        if (afterGap.Entries.Count > 0)
        {
            return true;
        }

        foreach (ulong sequence in sequences)
        {
            var replay = new LogReplay();
            replay.BeginSegment(sequence);
            await using IFile file = await disk.OpenAsync(PathOf(sequence), FileOpenMode.Existing, cancellationToken);
            SegmentScan scan = await new SegmentReader(file, sequence, options.RecordBytesMax).ReplayAsync(replay, cancellationToken);
            LogPosition last = replay.Entries.Count == 0 ? replay.Start : new(replay.Entries[^1].Index, replay.Entries[^1].Term);
            if (scan.Damage is not null || (last.Index > afterGap.Start.Index && last.Term >= afterGap.Start.Term))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Deletes the leftover segments durably.</summary>
    public async Task RemoveAsync(IProbes probes, ILogger logger, CancellationToken cancellationToken)
    {
        foreach (ulong sequence in sequences)
        {
            string path = PathOf(sequence);
            probes.Reachable("wal.leftover-removed");
            WriteAheadLogEvents.LogSegmentDeleted(logger, path);
            await disk.DeleteAsync(path, cancellationToken);
        }

        await disk.FlushDirectoryAsync(options.Directory, cancellationToken);
    }

    private string PathOf(ulong sequence) => DiskPath.Join(options.Directory, SegmentName.Of(sequence));
}
