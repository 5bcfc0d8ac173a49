// The checks after a crash, power loss, stop or flipped bit: the other half of LsmWorkload.

using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>Recovers a tree and compares it with what it must hold. Stateless.</summary>
internal sealed class LsmRecovery(LsmOptions options)
{
    /// <summary>Opens a tree that must not be damaged.</summary>
    public static async Task<LsmTree> OpenAsync(IPlatform platform, TaskScope scope, LsmOptions options, CancellationToken stop)
    {
        try
        {
            return await LsmTree.OpenAsync(platform, scope, options, stop);
        }
        catch (LsmCorruptException exception)
        {
            throw new StorageViolationException("lsm.refused-to-open", exception.Message);
        }
    }

    /// <summary>Opens the tree, compares it, applies more batches, and reopens it.</summary>
    /// <exception cref="StorageViolationException">The tree violated a guarantee.</exception>
    public async Task CheckAsync(IPlatform platform, TreeExpectation expected, CancellationToken stop)
    {
        var batch = new WriteBatch();
        await using (var scope = new TaskScope(platform.Tasks, "check"))
        {
            LsmTree tree = await OpenAsync(platform, scope, options, stop);
            TreeMoment found = expected.Find(tree.DurableSequence);
            await TreeInspector.CheckAsync(tree, found.Content, null, stop);
            await CheckTablesAsync(tree, stop);
            expected = expected.Found(found);
            for (int i = 1; i < expected.History.Count; i++)
            {
                await LsmWorkload.ApplyAsync(tree, batch, expected.History[i], stop);
            }

            // A delete-only batch, followed by a put.
            expected = await ApplyNextAsync(
                tree, batch, expected,
                [new BatchEntry(PlannedChangeKind.DeleteRange, 0, 9, 0), new BatchEntry(PlannedChangeKind.Delete, 3, 0, 0)], stop);
            await tree.FlushAsync(stop);
            expected = await ApplyNextAsync(tree, batch, expected, [new BatchEntry(PlannedChangeKind.Put, 5, 0, 200)], stop);
            await TreeInspector.ScanAsync(tree, expected.Last.Content, backward: true, stop);
            await tree.FlushAsync(stop);
            await tree.StopAsync();
        }

        await using var second = new TaskScope(platform.Tasks, "check-again");
        LsmTree again = await OpenAsync(platform, second, options, stop);
        await TreeInspector.ScanAsync(
            again, (expected with { Certain = expected.Last.Sequence }).Find(again.DurableSequence).Content, backward: false, stop);
        await CheckTablesAsync(again, stop);
        await again.StopAsync();
        await CheckFilesAsync(platform, stop);
    }

    /// <summary>Opens the tree after a bit flip. Returns true if the damage was detected, false if it is harmless.</summary>
    /// <exception cref="StorageViolationException">Damaged bytes were accepted as valid, or only their reader learned of them.</exception>
    public async Task<bool> CheckRottenAsync(IPlatform platform, TreeExpectation expected, string path, CancellationToken stop)
    {
        await using var scope = new TaskScope(platform.Tasks, "rot");
        LsmTree? tree = null;
        try
        {
            tree = await LsmTree.OpenAsync(platform, scope, options, stop);
            TreeContent content = expected.Find(tree.DurableSequence).Content;
            if (!await FindsDamageAsync(tree, content, firstReader: path.Sum(static letter => letter), stop))
            {
                return false;
            }

            RequireFailed(tree, path);
            return true;
        }
        catch (LsmCorruptException)
        {
            return true;
        }
        finally
        {
            await (tree?.StopAsync() ?? Task.CompletedTask);
        }
    }

    // Each kind of reader comes first for some files.
    private static async Task<bool> FindsDamageAsync(LsmTree tree, TreeContent content, int firstReader, CancellationToken stop)
    {
        try
        {
            await ((firstReader % 4) switch
            {
                0 => TreeInspector.CheckGetsAsync((key, token) => tree.GetAsync(key, null, token), content, stop),
                1 => TreeInspector.ScanAsync(tree, content, backward: false, stop),
                2 => tree.CompactAsync(LsmRange.All, stop),
                _ => Task.CompletedTask,
            });
            if (!(await tree.VerifyAsync(stop)).IsGood)
            {
                return true;
            }

            await TreeInspector.CheckAsync(tree, content, null, stop);
            return false;
        }
        catch (LsmException exception) when (exception.GetBaseException() is LsmCorruptException)
        {
            return true;
        }
    }

    private static void RequireFailed(LsmTree tree, string path)
    {
        try
        {
            tree.ThrowIfFailed();
        }
        catch (LsmCorruptException damage)
        {
            if (damage.File == path)
            {
                return;
            }
        }

        throw new StorageViolationException("lsm.damage-not-reported", $"a reader found {path} damaged, but the tree does not say so");
    }

    private static async Task<TreeExpectation> ApplyNextAsync(
        LsmTree tree, WriteBatch batch, TreeExpectation expected, BatchEntry[] changes, CancellationToken stop)
    {
        ulong sequence = expected.Last.Sequence + 3;
        var moment = new TreeMoment(sequence, changes, expected.Last.Content.After(changes, sequence));
        await LsmWorkload.ApplyAsync(tree, batch, moment, stop);
        return expected with { History = expected.History.Add(moment) };
    }

    private static async Task CheckTablesAsync(LsmTree tree, CancellationToken stop)
    {
        LsmVerification verification = await tree.VerifyAsync(stop);
        if (!verification.IsGood)
        {
            throw new StorageViolationException("lsm.tables-damaged", string.Join("\n", verification.Problems));
        }
    }

    // A stop may leave a partly written or unused table, which the next opening removes. A tree that is stopped before its background tasks
    // have done anything has only its live files.
    private async Task CheckFilesAsync(IPlatform platform, CancellationToken stop)
    {
        await using var scope = new TaskScope(platform.Tasks, "check-files");
        LsmTree tree = await OpenAsync(platform, scope, options, stop);
        await tree.StopAsync();
        IReadOnlyList<string> names = await platform.Disk.ListAsync(options.Folder, stop);
        int tables = tree.Statistics.Levels.Sum(static level => level.Tables);
        if (names.Count != tables + 1)
        {
            throw new StorageViolationException(
                "lsm.files-left", $"the tree has {tables} tables and a manifest, but its folder holds {string.Join(", ", names)}");
        }
    }
}
