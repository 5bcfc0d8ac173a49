using SimGraph.Runtime.Disk;
using Xunit;

namespace SimGraph.Tests.Storage;

/// <summary>Runs a file operation repeatedly, injecting a fault at each of its disk calls in turn.</summary>
/// <param name="before">The initial state of the disk; each run gets a copy.</param>
/// <param name="work">The operation under test.</param>
internal sealed class EveryDiskCall(MemoryDisk before, Func<IDisk, Task> work)
{
    private const int PowerLossesEach = 16;

    /// <summary>Checks that no disk error is swallowed and no file stays open.</summary>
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

    /// <summary>Cuts the power at each disk call, keeping different random parts of the unflushed data.</summary>
    /// <param name="check">Receives the surviving disk, and whether the operation completed.</param>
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
