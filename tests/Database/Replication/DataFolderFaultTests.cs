using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Folder;
using SimGraph.Runtime.Disk;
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

    private static Task<DataFolder> OpenAsync(IDisk disk) =>
        DataFolder.OpenAsync(new StoragePlatform(disk), "data", "c", node: 1, CancellationToken.None);
}
