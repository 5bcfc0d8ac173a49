// Returns the space of deleted and overwritten data. Leveled compaction alone does not, because it runs only when a level is too large, and
// deletes are small. Some time after each change this worker surveys the tables. If enough is garbage, it flushes the memtables, and
// compacts the key of each sample of garbage down to its last level, which also drops the garbage around that key.
//
// Faults: a round that fails changes nothing that matters, and the next round is its retry.

using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Lsm.Tree;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Compaction;

/// <summary>The task that keeps the tables in proportion to the live data.</summary>
internal sealed class ReclaimWorker(
    TreeCore core, OpenTables openTables, OperationGate operations, CompactionWorker compaction, Func<CancellationToken, Task> flush)
{
    public async Task RunAsync(CancellationToken stopping)
    {
        while (core.Failure is null && !core.IsClosed)
        {
            await core.Platform.Clock.DelayAsync(core.Options.SurveyInterval, stopping);
            if (await TryReclaimAsync(stopping))
            {
                await core.ContentChanged.WaitAsync(stopping);
            }
        }
    }

    private async Task<bool> TryReclaimAsync(CancellationToken stopping)
    {
        try
        {
            GarbageSurvey survey = await SurveyAsync(stopping);
            if (survey.IsWorthReclaiming)
            {
                LsmEvents.LogReclaiming(core.Logger, core.Options.Folder, survey.GarbageBytes);
                await ReclaimAsync(survey, stopping);
                core.Platform.Probes.Reachable("lsm.reclaimed");
            }

            return true;
        }
        catch (DiskException exception)
        {
            core.Counters.AddFailure();
            LsmEvents.LogCompactionFailed(core.Logger, exception, core.Options.Folder, core.Options.SurveyInterval);
            return false;
        }
        catch (LsmException)
        {
            // Already reported where it occurred.
            return false;
        }
    }

    private async Task<GarbageSurvey> SurveyAsync(CancellationToken stopping)
    {
        if (!operations.TryEnter())
        {
            throw new LsmClosedException(core.Options.Folder);
        }

        TreeState state = core.HoldState(out _);
        try
        {
            var survey = new GarbageSurvey(core, openTables, state);
            await survey.RunAsync(stopping);
            return survey;
        }
        finally
        {
            core.Release(state.Version);
            operations.Exit();
        }
    }

    private async Task ReclaimAsync(GarbageSurvey survey, CancellationToken stopping)
    {
        await flush(stopping);
        foreach ((LsmTable table, LsmRange keys) in survey.Garbage)
        {
            await WaitForLevelZeroAsync(stopping);
            bool isRewritten = !Array.Exists(core.State.Version.Levels, level => Array.IndexOf(level, table) >= 0);
            if (!isRewritten)
            {
                await compaction.CompactAsync(keys, stopping);
            }
        }
    }

    // A requested compaction runs before the needed ones, and writes stall if level 0 has to wait for long.
    private async Task WaitForLevelZeroAsync(CancellationToken stopping)
    {
        while (true)
        {
            long seen = core.Changes.Count;
            core.ThrowIfNotWritable();
            if (CompactionPicker.ScoreOf(core.State.Version, core.Options, level: 0) < 1)
            {
                return;
            }

            await core.Changes.WaitBeyondAsync(seen, stopping);
        }
    }
}
