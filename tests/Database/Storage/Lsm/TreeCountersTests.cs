using SimGraph.Storage.Lsm;
using SimGraph.Storage.Lsm.Tree;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

public sealed class TreeCountersTests
{
    [Fact]
    public void A_stall_is_counted_in_the_bucket_for_its_duration()
    {
        var counters = new TreeCounters();
        double[] milliseconds = [0, 0.999, 1, 1.999, 2, 4, 65_535, 65_536, 10_000_000];
        foreach (double length in milliseconds)
        {
            counters.AddStall(TimeSpan.FromMilliseconds(length));
        }

        LsmStalls stalls = counters.Stalls();
        Assert.Equal([2, 2, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2], stalls.Histogram);
        Assert.Equal(milliseconds.Length, stalls.Count);
        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds.Sum()), stalls.Total);
        Assert.Equal(TimeSpan.FromMilliseconds(10_000_000), stalls.Longest);
    }
}
