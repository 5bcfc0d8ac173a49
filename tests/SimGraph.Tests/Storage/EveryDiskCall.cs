using SimGraph.Runtime.Disk;
using Xunit;

namespace SimGraph.Tests.Storage;

/// <summary>Repeats work on files with a fault at its first, second, third … call of the disk.</summary>
/// <param name="before">The files before the work.</param>
/// <param name="work">The work.</param>
internal sealed class EveryDiskCall(MemoryDisk before, Func<IDisk, Task> work)
{
    private const int PowerLossesEach = 16;

    /// <summary>No error of the disk may be swallowed, and no file may stay open.</summary>
    public async Task AssertErrorsAreReportedAsync()
    {
        for (long call = await CountCallsAsync(); call > 0; call--)
        {
            MemoryDisk disk = before.Copy();
            disk.FailAt = call;
            Exception? thrown = await Record.ExceptionAsync(() => work(disk));
            Assert.True(thrown is DiskException, $"call {call} fails, and the work reports {thrown?.ToString() ?? "success"}");
            Assert.Equal(0, disk.OpenFiles);
        }
    }

    /// <summary>Cuts the power after each call, and keeps changing parts of what is not flushed.</summary>
    /// <param name="check">Gets what is left, and whether the work had returned.</param>
    public async Task CheckPowerLossesAsync(Func<MemoryDisk, bool, Task> check)
    {
        long calls = await CountCallsAsync();
        for (long call = 1; call <= calls + 1; call++)
        {
            MemoryDisk disk = before.Copy();
            disk.DieAt = call;
            bool hasReturned = await Record.ExceptionAsync(() => work(disk)) is null;
            Assert.Equal(call > calls, hasReturned);
            for (int seed = 0; seed < PowerLossesEach; seed++)
            {
                var random = new Random(seed);
                await check(disk.LosePower(() => random.Next(2) == 0), hasReturned);
            }
        }
    }

    private async Task<long> CountCallsAsync()
    {
        MemoryDisk disk = before.Copy();
        await work(disk);
        Assert.NotEqual(0, disk.Calls);
        return disk.Calls;
    }
}
