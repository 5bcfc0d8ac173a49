using SimGraph.Storage;
using Xunit;

namespace SimGraph.Tests.Storage;

public sealed class SmallFileTests
{
    private static readonly byte[] Old = [1, 2, 3];
    private static readonly byte[] New = [4, 5];

    private readonly EveryDiskCall _replacing = new(
        MemoryDisk.Holding("f/a", Old), static disk => SmallFile.ReplaceAsync(disk, "f/a", New, CancellationToken.None));

    [Fact]
    public Task A_replacement_reports_every_error_of_the_disk() => _replacing.AssertErrorsAreReportedAsync();

    [Fact]
    public Task A_power_loss_leaves_the_old_or_the_new_content() => _replacing.CheckPowerLossesAsync(static (disk, hasReturned) =>
    {
        byte[] found = disk.Get("f/a");
        Assert.Equal(hasReturned || found.Length != Old.Length ? New : Old, found);
        return Task.CompletedTask;
    });
}
