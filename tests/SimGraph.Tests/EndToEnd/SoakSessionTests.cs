using Xunit;

namespace SimGraph.Tests.EndToEnd;

public sealed class SoakSessionTests
{
    [Fact]
    public async Task A_session_continues_with_the_seeds_after_those_of_the_last_one()
    {
        using var tool = new ToolFolder();
        string[] session = ["soak", "--scenario", "primitives", "--time", "1ms", "--jobs", "1"];

        Assert.Contains("seeds from 1:", await tool.RunAsync(exitCode: 0, session));
        Assert.Matches(@"seeds from (?!1:)\d+:", await tool.RunAsync(exitCode: 0, session));
    }
}
