using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>
/// Checks that the files of a tree without readers and writers become bounded by its live data. The tree is still running, because a
/// restart would clean up.
/// </summary>
internal sealed class IdleTreeSpace(LsmTree tree, IPlatform platform, LsmOptions options)
{
    // Upper estimates of what a table needs in itself, and for each pair beside the key, its copy in the index and the value.
    private const int TableOverheadBytes = 700;
    private const int PairOverheadBytes = 40;

    // A disk that keeps failing cannot be asked to free anything.
    private const int FailuresMax = 8;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    /// <exception cref="StorageViolationException">Files or garbage stay although the disk works.</exception>
    public async Task CheckAsync(TreeExpectation expected, CancellationToken stop)
    {
        long failuresAtStart = tree.Statistics.FailedAttempts;
        for (TimeSpan pause = options.SurveyInterval; tree.Statistics.FailedAttempts <= failuresAtStart + FailuresMax; pause *= 2)
        {
            await platform.Clock.DelayAsync(pause, stop);
            try
            {
                tree.ThrowIfFailed();
                TreeContent content = expected.History.Last(moment => moment.Sequence <= tree.LastSequence).Content;
                if ((await FindLeftFilesAsync(stop) ?? FindGarbage(content)) is not { } violation)
                {
                    return;
                }

                if (pause > Patience && tree.Statistics.FailedAttempts <= failuresAtStart + FailuresMax)
                {
                    throw violation;
                }
            }
            catch (Exception exception) when (exception is DiskException or LsmFailedException)
            {
                return;
            }
        }
    }

    private async Task<StorageViolationException?> FindLeftFilesAsync(CancellationToken stop)
    {
        IReadOnlyList<string> names = await platform.Disk.ListAsync(options.Folder, stop);
        int tables = tree.Statistics.Levels.Sum(static level => level.Tables);
        return names.Count == tables + 1 ? null
            : new("lsm.files-left", $"an idle tree has {tables} tables and a manifest, but its folder holds {string.Join(", ", names)}");
    }

    private StorageViolationException? FindGarbage(TreeContent content)
    {
        IReadOnlyList<LsmLevel> levels = tree.Statistics.Levels;
        long bytes = levels.Sum(static level => level.Bytes);
        long live = content.Pairs.Sum(static pair => (2L * pair.Key.Length) + pair.Value.Size + PairOverheadBytes);
        long bytesMax = (2 * live) + (TableOverheadBytes * levels.Sum(static level => level.Tables)) + (options.TableBytes / 8);
        return bytes <= bytesMax ? null
            : new("lsm.space-not-returned", $"an idle tree with at most {live} bytes of live data keeps {bytes} bytes of tables");
    }
}
