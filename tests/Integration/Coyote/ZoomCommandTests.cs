using SimGraph.Properties;
using SimGraph.Simulation.Suites.Zoom;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Coyote;

/// <summary>The <c>zoom</c> command replays the calls to one component of a simulated run under Coyote.</summary>
public sealed class ZoomCommandTests
{
    [Theory]
    [InlineData("wal", "--scenario storage-wal", "storage")]
    [InlineData("inbox", "--scenario cluster --until 700", "n1")]
    public void A_correct_component_passes_under_Coyote(string component, string run, string machine)
    {
        using var folder = new TemporaryFolder();
        string file = Path.Combine(folder.Path, "calls.zoom");
        CommandRun zoomed = Zoom($"3 {run} --machine {machine} --component {component} --schedules 8 --no-build --output {file}");
        Assert.Equal((0, string.Empty), (zoomed.ExitCode, zoomed.Error));
        Assert.Contains($"{component} of {machine} kept its promises on ", zoomed.Out, StringComparison.Ordinal);
        Assert.True(ZoomFile.Parse(File.ReadAllText(file)).Calls.Count > 1);

        CommandRun again = Zoom($"{file} --schedules 3 --no-build");
        Assert.Equal((0, string.Empty), (again.ExitCode, again.Error));
        Assert.DoesNotContain("simulated run", again.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1 --component wal", "--machine NAME")]
    [InlineData("1 --machine storage", "--component wal|inbox")]
    [InlineData("1 --machine storage --component disk", "there is no 'disk'; there are: wal, inbox")]
    [InlineData("1 --scenario storage-wal --machine nobody --component wal", "there are: storage (wal)")]
    [InlineData("1 --scenario storage-wal --machine storage --component inbox", "storage has no inbox; it has: wal")]
    [InlineData("1 --scenario storage-wal --machine storage --component wal --from 1 --until 2", "was not called from step 1 until 2")]
    [InlineData("1 --scenario storage-wal --machine storage --component wal --from 2 --until 2", "no step between them")]
    [InlineData("1 --scenario storage-lsm --machine storage --component wal", "no component of this run records its calls")]
    [InlineData("missing.simgraph --machine storage --component wal", "missing.simgraph")]
    [InlineData("missing.zoom", "missing.zoom cannot be read")]
    public void Usage_errors_are_reported(string arguments, string problem) => Zoom($"{arguments} --no-build").AssertIsUsageError(problem);

    [Fact]
    public void A_damaged_file_is_refused_with_its_line()
    {
        using var folder = new TemporaryFolder();
        string file = Path.Combine(folder.Path, "a.zoom");
        File.WriteAllText(file, "{\"format\":\"simgraph-zoom 1\"}\n");
        Zoom($"{file} --no-build").AssertIsUsageError("a damaged file of calls: line 1: ");
    }

    [Fact]
    public void Unsupported_calls_are_refused()
    {
        using var folder = new TemporaryFolder();
        string file = Path.Combine(folder.Path, "a.zoom");
        const string Head = """{"format":"simgraph-zoom 1","scenario":"s","profile":"swarm","seed":1,"machine":"m","component":"inbox","from":0,"until":9,"leftOut":0}""";
        const string Open =
            """{"number":1,"step":1,"life":1,"caller":"main#1","call":"open","outcome":"Done","arguments":{"capacity":[4]}}""";
        const string Fly = """{"number":2,"step":1,"life":1,"caller":"main#1","call":"fly","outcome":"Done","arguments":{}}""";
        File.WriteAllLines(file, [Head, Open, Fly]);
        Zoom($"{file} --no-build").AssertIsUsageError("an inbox does not support 'fly'");
    }

    private static CommandRun Zoom(string arguments) => CommandRun.Of(ScenarioCatalog.All, ["zoom", .. arguments.Split(' ')]);
}
