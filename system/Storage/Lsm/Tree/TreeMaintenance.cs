// Deletes the files of tables that no version refers to. At shutdown it closes all files, after the workers and the last call have ended.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Tree;

/// <summary>Deletes tables that the tree no longer uses.</summary>
internal sealed class TreeMaintenance(
    TreeCore core, OpenTables openTables, ManifestWriter manifest, OperationGate operations, IReadOnlyList<ScopedTask> workers)
{
    [LongLived(RetentionReason.OnePerWorker)]
    private readonly IReadOnlyList<ScopedTask> _workers = workers;

    public async Task RunAsync(CancellationToken stopping)
    {
        using TokenSubscription subscription = stopping.Subscribe(static state => ((TreeCore)state!).Close(), core);
        try
        {
            while (!core.IsClosed)
            {
                long seen = core.Changes.Count;
                await DeleteUnusedAsync();
                if (core.Deletions.HasFailed)
                {
                    await core.Platform.Clock.DelayAsync(core.Options.RetryDelay, stopping);
                    await core.Deletions.RetryAsync();
                }
                else
                {
                    await core.Changes.WaitBeyondAsync(seen, stopping);
                }
            }
        }
        finally
        {
            for (int i = 0; i < _workers.Count; i++)
            {
                await _workers[i].Completion;
            }

            await operations.CloseAsync();
            if (core.Failure is null)
            {
                // No readers remain, so the tables that were still being read can be deleted now instead of at the next open.
                await DeleteUnusedAsync();
            }

            await openTables.CloseAsync();
            await manifest.CloseAsync();
        }
    }

    private async Task DeleteUnusedAsync()
    {
        for (int left = core.UnusedCount(); left > 0 && core.TryTakeUnused(out LsmTable? table); left--)
        {
            if (await openTables.TryRetireAsync(table!))
            {
                await core.Deletions.DeleteAsync(openTables.PathOf(table!.Number));
            }
            else
            {
                core.PutBackUnused(table!);
            }
        }
    }
}
