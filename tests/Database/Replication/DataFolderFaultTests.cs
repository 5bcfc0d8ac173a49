using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Folder;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Storage;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class DataFolderFaultTests
{
    private static readonly ClusterUid Cluster = new(7, IsOriginal: true);

    private readonly EveryDiskCall _joining = new(new MemoryDisk(), static async disk =>
    {
        await using DataFolder folder = await OpenAsync(disk);
        await folder.JoinAsync(Cluster, CancellationToken.None);
    });

    [Fact]
    public Task Every_error_of_the_disk_is_reported() => _joining.AssertErrorsAreReportedAsync();

    [Fact]
    public Task After_a_power_loss_the_folder_opens_and_remembers_the_cluster_that_it_joined() =>
        _joining.CheckPowerLossesAsync(static async (disk, hasReturned) =>
        {
            await using DataFolder folder = await OpenAsync(disk);
            Assert.Equal(hasReturned || folder.Cluster.IsKnown ? Cluster : default, folder.Cluster);
        });

    [Fact]
    public async Task A_cancelled_join_changes_nothing()
    {
        await using DataFolder folder = await OpenAsync(new MemoryDisk());
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => folder.JoinAsync(Cluster, new CancellationToken(canceled: true)));
        Assert.False(folder.Cluster.IsKnown);
    }

    [Fact]
    public void An_opened_folder_keeps_its_incarnation_although_an_earlier_start_has_failed_to_flush_it() => AssertSurvivesPowerLoss(
        DiskFaultOptions.None with { FailedDirectoryFlushPartsPerMillion = 400_000 }, static (_, _, _) => Task.CompletedTask);

    [Fact]
    public void An_opened_folder_stays_complete_although_its_restore_has_failed_to_flush_it() => AssertSurvivesPowerLoss(
        DiskFaultOptions.None,
        static async (machine, disk, stop) =>
        {
            var mark = new RestoreMark(IsComplete: false, Backup: 1, Position: default, ClusterId: "c");
            await disk.CreateDirectoryAsync("data", stop);
            await mark.WriteAsync(disk, "data", stop);
            machine.Disk.FailNext(DiskFaultKind.FailedDirectoryFlush);
            await Assert.ThrowsAsync<DiskException>(() => (mark with { IsComplete = true }).WriteAsync(disk, "data", stop));
        });

    private static void AssertSurvivesPowerLoss(DiskFaultOptions faults, Func<Machine, IDisk, CancellationToken, Task> prepare)
    {
        for (ulong seed = 1; seed <= 30; seed++)
        {
            RunResult result = Worlds.Run(seed, async (world, _) =>
            {
                Machine machine = world.AddMachine("m", new MachineOptions { Disk = faults });
                await machine.Boot((platform, stop) => prepare(machine, platform.Disk, stop)).Exited;
                ulong first = await RestartUntilOpenAsync(machine);
                machine.PowerLoss();
                Assert.Equal(first, await RestartUntilOpenAsync(machine));
            });
            Assert.True(result.Violation is null, $"seed {seed}: {result.Violation}");
        }
    }

    /// <summary>Returns the incarnation of the folder.</summary>
    private static async Task<ulong> RestartUntilOpenAsync(Machine machine)
    {
        ulong incarnation = 0;
        machine.ExpectsFailure = static exception => exception is DiskException;
        while (incarnation == 0)
        {
            await machine.Boot(async (platform, stop) =>
            {
                await using DataFolder folder = await DataFolder.OpenAsync(platform, "data", "c", node: 1, stop);
                incarnation = folder.Incarnation;
            }).Exited;
        }

        return incarnation;
    }

    private static Task<DataFolder> OpenAsync(IDisk disk) =>
        DataFolder.OpenAsync(new StoragePlatform(disk), "data", "c", node: 1, CancellationToken.None);
}
