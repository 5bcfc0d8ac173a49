using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the commands of a user on tests/Programs/DatabaseTests.</summary>
public sealed class TestsUnderFaultsTests(PatchingFixture fixture) : IDisposable
{
    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Theory, Slow]
    [InlineData(2, "--faults")]
    [InlineData(0, "--from", "10000000000000000000", "--seeds", "4")]
    public async Task Copies_of_a_snapshot_equal_ordinary_runs(int exitCode, params string[] options)
    {
        InstalledPrograms.RequireServer("postgres");
        string tests = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");
        string compose = RepositoryFiles.Find("tests", "Programs", "DatabaseTests", "compose.yaml");
        _tool.Variables["SIMGRAPH_SNAPSHOTS"] = "compare";

        string report = await _tool.RunAsync(
            exitCode, ["test", tests, "--compose", compose, "--jobs", "1", "--filter", "TransferTests", .. options]);

        // Copies that ignored their trial or their seed would have one hash.
        Assert.Matches(@"(?s)equals the ordinary run \(hash (\w+),.*equals the ordinary run \(hash (?!\1)", report);
        Assert.DoesNotContain("repeats its set-up", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_tests_of_a_class_share_a_snapshot_of_their_fixtures()
    {
        string tests = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");
        _tool.Variables["SIMGRAPH_SNAPSHOTS"] = "compare";

        string report = await _tool.RunAsync(7, ["test", tests, "--jobs", "1", "--filter", "GreetingTests", "--faults", "--route", "*"]);

        Assert.Contains("equals the ordinary run", report, StringComparison.Ordinal);
        Assert.Contains("Simultaneous copies of 2 routes", report, StringComparison.Ordinal);
    }
}
