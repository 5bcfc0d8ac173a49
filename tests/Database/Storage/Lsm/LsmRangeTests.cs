using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

public sealed class LsmRangeTests
{
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    [InlineData(3, true)]
    [InlineData(4, false)]
    public void A_range_contains_its_start_and_not_its_end(byte key, bool isInside) =>
        Assert.Equal(isInside, new LsmRange(new byte[] { 2 }, new byte[] { 4 }).Contains([key]));
}
