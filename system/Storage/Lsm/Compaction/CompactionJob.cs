// One compaction: merges its inputs, keeps the versions that a reader may still see, and writes them to new tables.

using SimGraph.Storage.Lsm.Cursors;
using SimGraph.Storage.Lsm.Tree;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Compaction;

/// <summary>Runs a plan once.</summary>
internal sealed class CompactionJob(TreeCore core, OpenTables openTables, CompactionPlan plan)
{
    private TableOutput? _output;

    /// <summary>
    /// Returns the new tables in key order; they are flushed, but the folder is not. On failure they are deleted. Returns null if the
    /// inputs were replaced before the job began.
    /// </summary>
    public async Task<IReadOnlyList<LsmTable>?> RunAsync(CancellationToken stopping)
    {
        TreeState state = core.HoldState(out _);
        var sources = new SourceSet();
        try
        {
            if (!plan.IsOf(state.Version))
            {
                return null;
            }

            await AddInputsAsync(sources, stopping);
            sources.Complete();

            // Read the snapshots after opening the inputs: a snapshot taken later has a sequence that is not below any input's.
            ulong[] snapshots = core.Snapshots();
            var filter = new VersionFilter(snapshots, sources.Tombstones, new BelowLevels(state.Version, plan.OutputLevel + 1));
            var output = new TableOutput(core, openTables, filter.KeptTombstones(), core.Options.TableBytes);
            _output = output;
            await MergeAsync(new MergingCursor(sources.Cursors), filter, output, stopping);
            await output.FinishAsync(stopping);
            return output.Tables;
        }
        catch
        {
            await AbandonAsync();
            throw;
        }
        finally
        {
            sources.Release();
            core.Release(state.Version);
        }
    }

    /// <summary>Deletes the new tables.</summary>
    public async Task AbandonAsync()
    {
        if (_output is { } output)
        {
            await output.AbandonAsync();
        }
    }

    private static async Task MergeAsync(MergingCursor merge, VersionFilter filter, TableOutput output, CancellationToken stopping)
    {
        await merge.SeekToFirstAsync(stopping);
        bool isNewKey = false;
        while (merge.IsValid)
        {
            stopping.ThrowIfCancellationRequested();

            // The first version that is kept starts a new key, even if newer versions were dropped.
            bool keeps = filter.Keeps(merge.Current, out bool differs);
            isNewKey |= differs;
            if (keeps)
            {
                await output.AddAsync(merge.Current, isNewKey, stopping);
                isNewKey = false;
            }

            if (!merge.TryMove())
            {
                await merge.MoveAsync(stopping);
            }
        }
    }

    private async Task AddInputsAsync(SourceSet sources, CancellationToken stopping)
    {
        if (plan.Level == 0)
        {
            foreach (LsmTable table in plan.Upper)
            {
                await sources.AddTableAsync(openTables, table, fillCache: false, stopping);
            }
        }
        else
        {
            await sources.AddLevelAsync(openTables, plan.Upper, fillCache: false, stopping);
        }

        await sources.AddLevelAsync(openTables, plan.Lower, fillCache: false, stopping);
    }
}
