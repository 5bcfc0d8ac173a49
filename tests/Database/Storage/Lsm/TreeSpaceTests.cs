using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

/// <summary>Each tree holds a few large values among many small ones, so that no count of entries shows where the space is.</summary>
public sealed class TreeSpaceTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly LsmOptions Options = new() { MemtableBytes = 64 << 10, TableBytes = 32 << 10, LevelOneBytes = 64 << 10 };
    private static readonly string[] Small = [.. Enumerable.Range(0, 500).Select(static number => $"k{number:D3}")];
    private static readonly string[] Large = [.. Enumerable.Range(0, 20).Select(static number => $"k{number * 25:D3}-large")];

    [Theory]
    [InlineData(null)]
    [InlineData("small")]
    public void Large_values_that_are_deleted_or_overwritten_in_an_idle_memtable_return_their_space(string? value) =>
        Run(async (lab, full) =>
        {
            await lab.ApplyAsync([.. Large.Select(key => new TreeChange(key, value))]);
            Assert.InRange(await IdleBytesAsync(lab), 1, full / 10);
        });

    [Fact]
    public void Many_small_deletes_leave_no_table() => Run(async (lab, _) =>
    {
        await lab.ApplyAsync([.. Small.Concat(Large).Select(static key => new TreeChange(key))]);
        Assert.Equal(0, await IdleBytesAsync(lab));
    });

    [Fact]
    public void Deletes_in_a_spilled_batch_return_their_space_without_another_write() => Run(async (lab, full) =>
    {
        SpillingBatch batch = lab.Tree.CreateSpillingBatch(partBytes: 1);
        batch.Begin(lab.Tree.LastSequence + 1);
        batch.Changes.DeletePrefix("k"u8);
        await batch.ApplyAsync(None);

        await lab.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(30), None);

        Assert.InRange(lab.Tree.Statistics.Levels.Sum(static level => level.Bytes), 0, full / 100);
    });

    [Fact]
    public void A_deleted_range_returns_its_space() => Run(async (lab, full) =>
    {
        await lab.DeleteRangeAsync("k010", "l");
        Assert.InRange(await IdleBytesAsync(lab), 1, full / 10);
    });

    [Fact]
    public void Space_that_a_snapshot_kept_in_the_last_level_returns_after_its_release() => Run(async (lab, full) =>
    {
        using (lab.Tree.TakeSnapshot())
        {
            await lab.DeleteRangeAsync("k", "l");
            await lab.CompactAsync();
            long compactions = lab.Tree.Statistics.Compactions;
            Assert.True(await IdleBytesAsync(lab) > full / 2);
            Assert.InRange(lab.Tree.Statistics.Compactions, compactions, compactions + 1);
        }

        Assert.InRange(await IdleBytesAsync(lab), 0, full / 100);
    });

    [Fact]
    public void Files_that_a_cursor_kept_are_deleted_after_its_release() => Run(async (lab, _) =>
    {
        await using (lab.Tree.OpenCursor(LsmRange.All, at: null))
        {
            await lab.DeleteRangeAsync("k", "l");
            Assert.Equal(0, await IdleBytesAsync(lab));
            Assert.NotEqual(["MANIFEST"], await lab.Platform.Disk.ListAsync(Options.Folder, None));
        }

        await IdleBytesAsync(lab);
        Assert.Equal(["MANIFEST"], await lab.Platform.Disk.ListAsync(Options.Folder, None));
    });

    [Fact]
    public void Garbage_of_an_earlier_process_returns_its_space_without_a_write() => Run(async (lab, _) =>
    {
        await lab.DeleteRangeAsync("k", "l");
        await lab.FlushAsync();
        await lab.Tree.StopAsync();
        await using TreeLab again = await TreeLab.OpenAsync(lab.Platform, lab.Model, Options);
        Assert.Equal(0, await IdleBytesAsync(again));
    });

    [Fact]
    public void A_little_garbage_causes_no_compaction() => Run(async (lab, full) =>
    {
        await lab.DeleteAsync(Large[3]);
        Assert.Equal(full, await IdleBytesAsync(lab));
    });

    private static async Task<long> IdleBytesAsync(TreeLab lab)
    {
        await lab.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(30), None);
        await lab.AssertEqualsModelAsync();
        return lab.Tree.Statistics.Levels.Sum(static level => level.Bytes);
    }

    private static void Run(Func<TreeLab, long, Task> test)
    {
        RunResult result = Worlds.Run(
            1, async (world, _) => await world.AddMachine("m", new MachineOptions()).Boot(RunAsync).Exited,
            static options => options with { ChancePoints = false });
        Assert.True(result.Violation is null, result.Violation?.Message);

        async Task RunAsync(IPlatform platform, CancellationToken stop)
        {
            await using TreeLab lab = await TreeLab.OpenAsync(platform, null, Options);
            await lab.ApplyAsync([.. Small.Select(static key => new TreeChange(key, "v"))]);
            foreach (string key in Large)
            {
                await lab.PutAsync(key, new string('x', 16 << 10));
            }

            await lab.CompactAsync();
            await test(lab, await IdleBytesAsync(lab));
        }
    }
}
