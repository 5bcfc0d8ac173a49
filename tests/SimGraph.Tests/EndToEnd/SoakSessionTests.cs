using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.EndToEnd;

public sealed class SoakSessionTests
{
    [Fact]
    public async Task A_session_does_not_repeat_the_runs_of_the_previous_one()
    {
        using var tool = new ToolFolder();

        string first = await RunSessionAsync(tool), second = await RunSessionAsync(tool);

        Assert.Equal("profile swarm, seeds from 1", first);
        Assert.StartsWith("profile ", second);
        Assert.NotEqual(first, second);
    }

    // Returns where the session has begun.
    private static async Task<string> RunSessionAsync(ToolFolder tool)
    {
        string output = await tool.RunAsync(exitCode: 0, "soak", "--scenario", "primitives", "--time", "1ms", "--jobs", "1");
        return Regex.Match(output, @"profile \w+, seeds from \d+").Value;
    }
}
