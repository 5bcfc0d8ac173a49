using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class WorkLimitTests
{
    [Theory]
    [InlineData(0, 0, 20)]
    [InlineData(1, 1000, 21)]
    [InlineData(4, 4000, 21)]
    [InlineData(4, 1000, 81)]
    [InlineData(1, 10, 2001)]
    [InlineData(1, 60_000, 21)]
    [InlineData(1, 0, 0)]
    public void Waiting_for_a_processor_does_not_count(int busyThreads, int millisecondsEach, int samplesToReach)
    {
        var limit = new WorkLimit(TimeSpan.FromSeconds(20));
        bool IsReachedAt(int sample) => limit.Add(TimeSpan.FromMilliseconds(sample * millisecondsEach), busyThreads);
        Assert.Equal(samplesToReach, Enumerable.Range(1, 10_000).FirstOrDefault(IsReachedAt));
    }
}
