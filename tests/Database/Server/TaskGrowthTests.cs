using SimGraph.Http.Monitoring;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class TaskGrowthTests
{
    /// <summary>
    /// Each number is the minimum of a window that also contains a burst. <c>!</c> marks the windows that end with the alert raised.
    /// </summary>
    [Theory]
    [InlineData("...!!", 10, 20, 30, 40, 50)]
    [InlineData(".....!", 10, 20, 15, 30, 30, 40)]
    [InlineData("....!", 10, 11, 12, 39, 40)]
    [InlineData(".....", 10, 500, 500, 500, 500)]
    [InlineData("......", 10, 50, 10, 60, 10, 70)]
    [InlineData("...!.", 10, 20, 30, 40, 10)]
    [InlineData("...!!!...!", 10, 20, 30, 40, 40, 40, 40, 50, 60, 70)]
    public void Only_repeated_growth_raises_the_alert(string expected, params int[] minima)
    {
        var detector = new TaskGrowthDetector(new TaskGrowthOptions { SamplesPerWindow = 2, Windows = 3, GrowthMin = 30 });
        Assert.Equal(expected, string.Concat(minima.Select((minimum, window) =>
        {
            detector.Add(minimum);
            detector.Add(1000 * (window + 1));
            return detector.IsGrowing ? '!' : '.';
        })));
    }
}
