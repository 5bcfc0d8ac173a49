using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the commands of a user on tests/Programs/DatabaseTests.</summary>
public sealed class TestsUnderFaultsTests(PatchingFixture fixture) : IDisposable
{
    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task Routes_without_calls_get_simultaneous_copies()
    {
        string tests = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");

        string report = await _tool.RunAsync(
            7, ["test", tests, "--jobs", "1", "--filter", "GreetingTests", "--faults", "--route", "*", "--verbose"]);

        Assert.Contains("Simultaneous copies of 2 routes", report, StringComparison.Ordinal);
    }
}
