using SimGraph.Hosting.Guest.Runtime.Reuse;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A warm process is replaced for a leak or a full machine, but not for its code or its garbage. Sizes are in MiB.</summary>
public sealed class WarmMemoryTests
{
    private const int RunsMax = 1000;

    [Theory]
    [InlineData(1300, 0, 0, false, RunsMax)]
    [InlineData(1300, 0, 300, false, RunsMax)]
    [InlineData(1300, 16, 0, false, WarmMemory.WarmUpRuns + 32)]
    [InlineData(1300, 16, 600, false, WarmMemory.WarmUpRuns + 24)]
    [InlineData(224, 16, 0, false, 50)]
    [InlineData(1300, 0, 0, true, 1)]
    [InlineData(500, 0, 300, true, RunsMax)]
    public void The_limit_follows_the_warm_size(long needed, long leakPerRun, long garbagePerRun, bool isScarce, int expectedRuns)
    {
        (long runs, long garbage) = (0, 0);
        var memory = new WarmMemory
        {
            Measure = () => (needed + (runs * leakPerRun) + garbage) << 20,
            Collect = () => garbage = 0,
            IsScarce = () => isScarce,
        };

        do
        {
            garbage += garbagePerRun;
        }
        while (++runs < RunsMax && memory.TryMakeRoom());

        Assert.Equal(expectedRuns, runs);
    }
}
