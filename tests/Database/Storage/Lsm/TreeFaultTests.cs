using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

public sealed class TreeFaultTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly LsmOptions Patient = TreeLab.Tiny with { RetryDelay = TimeSpan.FromMilliseconds(1) };
    private static readonly LsmOptions Small = Patient with { StallLimit = TimeSpan.FromMilliseconds(20) };

    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restart_recovers_everything_after_a_crash_at_any_disk_call(bool afterEffect)
    {
        int opened = 0;
        long callMax = await CallMaxAsync();
        for (long call = 1; ; call += 1 + (call / 12))
        {
            var disk = new MemoryDisk { DieAt = call, DieAfterEffect = afterEffect };
            var model = new TreeModel();
            bool completed = await RunWorkloadAsync(disk, model);
            foreach (int coin in new[] { 0, 1, 2 })
            {
                var chance = new Random((int)call);
                MemoryDisk left = disk.LosePower(() => coin == 0 ? false : coin == 1 || chance.Next(2) == 0);
                await using TreeLab lab = await TreeLab.OpenAsync(left, model);
                await lab.AssertEqualsModelAsync();
                await lab.AssertIsSoundAsync();
                await lab.PutAsync("after", "the crash");
                await lab.Tree.CompactAsync(LsmRange.All, None);
                await lab.AssertEqualsModelAsync();
                opened++;
            }

            if (completed || call > callMax)
            {
                Assert.InRange(opened, 60, 10_000);
                return;
            }
        }
    }

    [Fact, Slow]
    public async Task After_any_single_disk_failure_the_tree_continues_or_refuses_and_loses_nothing()
    {
        long callMax = await CallMaxAsync();
        for (long call = 1; ; call += 1 + (call / 12))
        {
            var disk = new MemoryDisk { FailAt = call };
            var model = new TreeModel();
            bool completed = await RunWorkloadAsync(disk, model);
            disk.RestartProcess();
            await using (TreeLab lab = await TreeLab.OpenAsync(disk.LosePower(() => false), model))
            {
                await lab.AssertEqualsModelAsync();
                await lab.AssertIsSoundAsync();
            }

            if ((completed && call > disk.Calls) || call > callMax)
            {
                Assert.InRange(call, 100, 100_000);
                return;
            }
        }
    }

    [Fact]
    public async Task A_read_that_fails_in_a_compaction_aborts_it_and_loses_nothing()
    {
        var disk = new FaultyReads();
        await using TreeLab lab = await TreeLab.OpenAsync(disk, null, Patient with { TablesOpenMax = 1, BlockCacheBytes = 0 });
        for (int i = 0; i < 120; i++)
        {
            await lab.PutAsync($"k{i % 40:D2}", $"{i} {new string('x', 40)}");
        }

        await lab.Tree.FlushAsync(None);
        disk.Failing = true;
        LsmException failure = await Assert.ThrowsAsync<LsmException>(() => lab.Tree.CompactAsync(LsmRange.All, None));
        Assert.Contains("a compaction of the tree in 'tree' failed", failure.Message, StringComparison.Ordinal);
        disk.Failing = false;
        await lab.AssertEqualsModelAsync();
        await lab.Tree.CompactAsync(LsmRange.All, None);
        await lab.AssertEqualsModelAsync();
        await lab.AssertIsSoundAsync();
        Assert.True(((StoragePlatform)lab.Platform).WasReached("lsm.compaction-failed"));
        Assert.Equal(lab.Model.Now.Count, lab.Tree.Statistics.Levels.Sum(level => level.Entries));
    }

    [Fact]
    public async Task A_compaction_request_fails_while_an_earlier_manifest_edit_keeps_failing()
    {
        var disk = new FaultyReads();
        await using TreeLab lab = await TreeLab.OpenAsync(
            disk, null, Patient with { LevelZeroCompactionTables = 100, LevelZeroStallTables = 200 });
        await lab.PutAsync("k", "v");
        await lab.Tree.FlushAsync(None);
        disk.RefusesManifests = true;
        for (int i = 0; i < 3; i++)
        {
            // After the first request, the worker is still retrying the manifest edit of that request.
            LsmException failure = await Assert.ThrowsAsync<LsmException>(() => lab.Tree.CompactAsync(LsmRange.All, None));
            Assert.Contains("injected failure", failure.Message, StringComparison.Ordinal);
        }

        disk.RefusesManifests = false;
        await lab.CompactAsync();
        await lab.AssertEqualsModelAsync();
    }

    /// <summary>
    /// A failed folder flush loses every directory entry that is not durable yet, including those that another task just created.
    /// </summary>
    [Fact]
    public async Task A_folder_flush_waits_for_the_previous_one_and_fails_if_that_failed()
    {
        var disk = new FaultyReads();
        await using TreeLab lab = await TreeLab.OpenAsync(
            disk, null, Patient with { LevelZeroCompactionTables = 100, LevelZeroStallTables = 200 });
        for (int i = 0; i < 2; i++)
        {
            await lab.PutAsync("k", $"{i}");
            await lab.Tree.FlushAsync(None);
        }

        TaskCompletionSource gate = disk.FolderGate = MemoryDisk.NewSignal();
        Task compact = lab.Tree.CompactAsync(LsmRange.All, None);
        await disk.FolderEntered.Task;
        await lab.PutAsync("k", "2");
        Task flush = lab.Tree.FlushAsync(None);
        await disk.FileFlushed.Task;
        Assert.Equal(1, disk.FolderFlushesHeld);
        gate.SetException(new DiskException(DiskError.InputOutput, "tree", "injected failure"));
        await Assert.ThrowsAsync<LsmFailedException>(() => flush);
        await Assert.ThrowsAsync<LsmFailedException>(() => compact);
        Assert.Equal(1, disk.FolderFlushesHeld);
    }

    [Fact]
    public async Task A_full_disk_stalls_writes_with_a_reason_until_space_is_freed()
    {
        var disk = new FaultyReads();
        await using TreeLab lab = await TreeLab.OpenAsync(disk, null, Small with { StallLimit = TimeSpan.FromMilliseconds(500) });
        await lab.PutAsync("k", "v");
        disk.Full = true;
        var batch = new WriteBatch();
        batch.Put("filler"u8, new byte[900]);
        LsmStalledException? stalled = null;
        int stalls = 0;
        for (int i = 0; stalled is null; i++)
        {
            Assert.InRange(i - stalls, 0, 50);
            ulong before = lab.Tree.LastSequence;
            bool hasFailed = lab.Tree.Statistics.FailedAttempts > 0;
            try
            {
                await lab.Tree.ApplyAsync(batch, before + 1, None);
            }
            catch (LsmStalledException exception)
            {
                // The reason is known only after a flush has failed, which can take longer than one stall on a slow machine.
                stalls++;
                stalled = hasFailed ? exception : null;
                Assert.Equal(before, lab.Tree.LastSequence);
            }
        }

        Assert.Contains("no space", stalled.Message, StringComparison.Ordinal);
        Assert.True(lab.Tree.Statistics.Stalls.Count > 0 && lab.Tree.Statistics.FailedAttempts > 0);
        Assert.Equal(stalls, lab.Tree.Statistics.Stalls.Histogram.Sum());
        await Assert.ThrowsAsync<LsmStalledException>(() => lab.Tree.FlushAsync(None));
        disk.Full = false;
        for (int i = 0; i < 20; i++)
        {
            await UntilThereIsRoomAsync(async () => await lab.Tree.ApplyAsync(batch, lab.Tree.LastSequence + 1, None));
        }

        await UntilThereIsRoomAsync(() => lab.Tree.FlushAsync(None));
        Assert.Equal("v", await lab.GetAsync("k"));
        await lab.AssertIsSoundAsync();
    }

    [Fact, Slow]
    public void Under_disk_faults_of_every_kind_a_restarted_tree_matches_its_log()
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            RunResult result = Worlds.Run(seed, async (world, _) =>
            {
                Machine machine = world.AddMachine("m", new MachineOptions
                {
                    Disk = new DiskFaultOptions
                    {
                        ReadErrorPartsPerMillion = 3_000, WriteErrorPartsPerMillion = 5_000, FailedFlushPartsPerMillion = 5_000,
                        FullPartsPerMillion = 3_000, MetadataErrorPartsPerMillion = 2_000, FailedDirectoryFlushPartsPerMillion = 1_000,
                    },
                });
                var model = new TreeModel();
                for (int boot = 0; boot < 12; boot++)
                {
                    ProcessExit exit = await machine.Boot((platform, _) => RunUnderFaultsAsync(platform, model, boot)).Exited;
                    Assert.Equal(ProcessExitKind.Returned, exit.Kind);
                    machine.PowerLoss();
                }
            });
            Assert.True(result.Violation is null, $"seed {seed}: {result.Violation}");
        }
    }

    private static async Task RunUnderFaultsAsync(SimGraph.Runtime.IPlatform platform, TreeModel model, int boot)
    {
        try
        {
            await using TreeLab lab = await TreeLab.OpenAsync(platform, model);
            await lab.AssertEqualsModelAsync();
            for (int i = 0; i < 40; i++)
            {
                await StepAsync(lab, i + (boot * 3));
            }
        }
        catch (Exception exception) when (exception is (LsmException and not LsmCorruptException) or DiskException)
        {
        }
    }

    // On a slow machine the short stall timeout can end every run, so the call count of a fault-free run bounds the search.
    private static async Task<long> CallMaxAsync()
    {
        var disk = new MemoryDisk();
        Assert.True(await RunWorkloadAsync(disk, new TreeModel(), Patient));
        return 2 * disk.Calls;
    }

    // Runs writes, range deletes, flushes and a compaction. Returns false if a failure ended the run early.
    private static async Task<bool> RunWorkloadAsync(MemoryDisk disk, TreeModel model, LsmOptions? options = null)
    {
        try
        {
            await using TreeLab lab = await TreeLab.OpenAsync(disk, model, options ?? Small);
            for (int i = 0; i < 30; i++)
            {
                await StepAsync(lab, i);
            }

            await lab.FlushAsync();
            return true;
        }
        catch (Exception exception) when (exception is LsmException or DiskException)
        {
            return false;
        }
    }

    private static async Task StepAsync(TreeLab lab, int i)
    {
        await lab.ApplyAsync(
            [.. Enumerable.Range(0, 8).Select(n => new TreeChange($"k{((i * 7) + (n * 5)) % 50:D2}", $"{i} {new string('x', n * 9)}"))]);
        if (i % 9 == 4)
        {
            await lab.DeleteRangeAsync($"k{i % 50:D2}", $"k{(i % 50) + 6:D2}");
        }

        if (i % 13 == 7)
        {
            await lab.FlushAsync();
        }

        if (i % 25 == 20)
        {
            await lab.CompactAsync();
        }

        Assert.Equal(lab.Model.Now.GetValueOrDefault("k07"), await lab.GetAsync("k07"));
    }

    private static async Task UntilThereIsRoomAsync(Func<Task> write)
    {
        while (true)
        {
            try
            {
                await write();
                return;
            }
            catch (LsmStalledException)
            {
            }
        }
    }
}
