using SimGraph.Rules.Coverage;
using Xunit;

namespace SimGraph.Tests.Hosting.Limits;

internal static class LimitAssert
{
    /// <summary>Asserts that work of the largest allowed size leaves no gap, and that the next size leaves that of the limit.</summary>
    /// <param name="limit">The limit.</param>
    /// <param name="gapsOf">Does work of a size, and returns its gaps.</param>
    public static void BeginsAboveMax(CheckLimit limit, Func<int, IEnumerable<CoverageGap>> gapsOf)
    {
        Assert.Empty(gapsOf(limit.Max));
        Assert.Equal([limit.Gap], gapsOf(limit.Max + 1).Distinct());
    }
}
