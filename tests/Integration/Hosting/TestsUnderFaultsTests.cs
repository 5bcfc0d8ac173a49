using System.Globalization;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the commands of a user on tests/Programs/DatabaseTests.</summary>
public sealed class TestsUnderFaultsTests(PatchingFixture fixture) : IDisposable
{
    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact, Slow]
    public async Task Bugs_of_a_route_a_method_and_a_test_are_found_recorded_and_replayed()
    {
        InstalledPrograms.RequireServer("postgres");
        string tests = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");
        string compose = RepositoryFiles.Find("tests", "Programs", "DatabaseTests", "compose.yaml");

        // The test with a reference has the same faults, and fails under some of them.
        string report = await _tool.RunAsync(
            2, "test", tests, "--compose", compose, "--faults", "--seeds", "1", "--jobs", "1",
            "--filter", "ClassName!~Localhost&ClassName!~Greeting&"
                + "ClassName!~RowTests&ClassName!~CallTests&ClassName!~WalletTests&ClassName!~SchemaTests&ClassName!~LoginTests");
        Assert.Matches(@"error: POST /transfers leaves a partial write.*\n(  .*\n)*  FAULT.*\n.*id = 2.* TransferTests.cs:26\n", report);
        Assert.Matches(@"error: Account.DepositAsync .*(twice|duplicate row).*\n(  .*\n)*.*COMMIT.*\n  FAULT", report);
        Assert.Matches(@"(?s)error: \S+\.Retries_without_an_application fails .*Actual: +60.*happened.*FAULT.*UPDATE.* repro ", report);
        Assert.Matches(@"(?s)reaches \(1 route\): GET /untested.*Faults in 1 of 4 tests: (\d+) of \1 faults .*: 3 errors, 0 warn", report);
        string request = await _tool.RunAsync(2, "repro", "artifacts/post-transfers-partial.simgraph", "--no-events");
        Assert.Contains("every step is as recorded", request, StringComparison.Ordinal);

        // The campaign has shrunk its finding, so the command gets a further fault to remove.
        string path = Assert.Single(Directory.GetFiles(Path.Join(_tool.Folder, "artifacts"), "test-*.simgraph"));
        RunArtifact found = RunArtifact.Load(path);
        HostedFault lost = Assert.Single(PlanOf(found).Faults);
        Assert.Equal(MachineFaultKind.AnswerLost, lost.Kind);
        Assert.Contains("UPDATE", lost.Containing, StringComparison.Ordinal);
        HostedFault needless = new(MachineFaultKind.Pause, "db", TimeSpan.FromMilliseconds(50));
        (found with { Plan = PlanText.Write(PlanOf(found) with { Faults = [needless, lost] }) }).SaveAs(path);
        await _tool.RunAsync(0, "shrink", path, "--jobs", "1", "--time", "1h");
        string shrunk = Assert.Single(Directory.GetFiles(Path.GetDirectoryName(path)!, "*-shrunk.simgraph"));
        Assert.Equal([lost], PlanOf(RunArtifact.Load(shrunk)).Faults);

        string replay = await _tool.RunAsync(2, "repro", shrunk);
        Assert.Contains("every step is as recorded", replay, StringComparison.Ordinal);
        Assert.Contains(found.Hash.ToString("x16", CultureInfo.InvariantCulture), replay, StringComparison.Ordinal);
    }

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

    private static HostedPlan PlanOf(RunArtifact recording) => (HostedPlan)PlanText.Read(recording.Plan!, typeof(HostedPlan));
}
