using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Generates requests for an application in which each route binds its inputs in another way. Scripts create its table.</summary>
[Nightly("suites")]
public sealed class InputBindingTests(PatchingFixture fixture)
{
    [Fact]
    public async Task Each_input_arrives_or_is_a_gap()
    {
        using var tool = new HostedTool(fixture);
        string[] test = await fixture.Projects.TestCommandAsync("HandlerTests/Bindings");

        // A filter saves the trials of most routes, but unlike --route not their search. The result is therefore inconclusive.
        string report =
            await tool.RunAsync(7, [.. test, "--faults", "--jobs", "1", "--filter", "gap", "--filter", "post-form", "--verbose"]);

        Assert.Contains("23 of 24 routes reached", report, StringComparison.Ordinal);
        Assert.Contains("SimGraph does not run db/reset.sql", report, StringComparison.Ordinal);
        Assert.Matches(@"POST /gap/nothing\s+Its generated request succeeds, but changes nothing", report);
        Assert.Equal(
            ["ItemCount", "count.Value", "itemCount", "the body"],
            Regex.Matches(report, @"never received a value for (.*)\.").Select(static gap => gap.Groups[1].Value)
                .Order(StringComparer.Ordinal));
    }
}
