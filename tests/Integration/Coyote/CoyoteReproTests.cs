using SimGraph.Simulation.Suites;
using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Coyote;

/// <summary>The <c>repro</c> command replays schedules that the Coyote tests found.</summary>
public sealed class CoyoteReproTests
{
    private const string Tests = "SimGraph.Coyote.Tests.CoyoteTests.";

    [Theory]
    [InlineData("An_update_is_lost_between_two_volatile_accesses", "planted-lost-update", 2, "an update got lost")]
    [InlineData(
        "A_lost_wakeup_is_found_as_a_deadlock", "planted-lost-wakeup", 3, "Deadlock", Traits = [NightlyAttribute.Trait, "commands"])]
    public async Task A_Coyote_schedule_is_reproduced(string test, string file, int exitCode, string failure)
    {
        using var folder = new TemporaryFolder();
        string trace = await FindAsync(test, file, folder.Path);
        CommandRun replayed = CommandRun.Of([], "repro", trace);
        Assert.Equal((exitCode, string.Empty), (replayed.ExitCode, replayed.Error));
        Assert.Contains(failure, replayed.Out, StringComparison.Ordinal);

        // If the trace names an unknown schedule, the test replays nothing.
        string other = Path.Combine(folder.Path, "other.trace");
        await File.WriteAllTextAsync(
            other, (await File.ReadAllTextAsync(trace, Token)).Replace("\nname ", "\nname no ", StringComparison.Ordinal), Token);
        CommandRun.Of([], "repro", other).AssertIsUsageError("did not replay it");
    }

    [Theory]
    [InlineData("program Nobody.Tests", "no test program Nobody.Tests")]
    [InlineData("configuration Elsewhere", "the rewritten tests are not built")]
    [InlineData("wrong", "a damaged trace")]
    public async Task A_trace_that_cannot_be_replayed_is_refused_with_a_reason(string line, string problem)
    {
        using var folder = new TemporaryFolder();
        string[] lines =
            new CoyoteTrace { Program = "SimGraph.Coyote.Tests", Configuration = BuiltPrograms.Configuration, Test = "T.M", Name = "n",
            Trace = """{"ScheduleSeed": 1}""" }.ToText().Split('\n');
        int place = Math.Max(1, Array.FindIndex(lines, one => one.Split(' ')[0] == line.Split(' ')[0]));
        lines[place] = line;
        string file = Path.Combine(folder.Path, "a.trace");
        await File.WriteAllLinesAsync(file, lines, Token);
        CommandRun.Of([], "repro", file).AssertIsUsageError(problem);
    }

    [Fact, Nightly("commands")]
    public async Task A_test_of_the_package_is_replayed_and_explored_without_its_framework()
    {
        using var folder = new TemporaryFolder();
        string program = BuiltPrograms.Of("tests/Coyote", "SimGraph.CoyotePackage.Tests");
        const string Test = "RaceTests.A_lost_update_is_reported_with_its_line";
        await RunAsync(program, $"SimGraph.Tests.CoyotePackage.{Test}", folder.Path);

        // The patched runtime needs all files of the tool, and its copy beside these tests lacks those that ASP.NET Core replaces.
        Task<(int ExitCode, string Out, string Error)> ReproAsync(params string[] arguments) =>
            TestProcess.RunAsync(TestProcess.Dotnet(BuiltPrograms.Of("soak", "simgraph"), ["repro", .. arguments, "--assembly", program]));

        (int exitCode, string output, string error) = await ReproAsync(Path.Join(folder.Path, $"{Test}.trace"));
        Assert.Equal((2, string.Empty), (exitCode, error));
        Assert.Contains("writes count", output, StringComparison.Ordinal);

        (exitCode, output, error) = await ReproAsync("7", "--scenario", "coyote/RaceTests.Locked_updates_hold");
        Assert.Equal((0, string.Empty), (exitCode, error));
        Assert.Contains("40 Coyote schedules", output, StringComparison.Ordinal);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static async Task<string> FindAsync(string test, string file, string folder)
    {
        await RunAsync(BuiltPrograms.Of("properties/Coyote", "SimGraph.Coyote.Tests"), Tests + test, folder);
        return Path.Combine(folder, file + ".trace");
    }

    private static async Task RunAsync(string program, string method, string folder)
    {
        ChildResult child = await ChildProcess.RunAsync(
            new ChildCommand("dotnet", [program, "-noColor", "-method", method], folder, RealTime.NoTimeout)
            {
                Environment = new Dictionary<string, string?> { [CoyoteTrace.FolderVariable] = folder },
            },
            Token);
        Assert.True(child.Succeeded, child.Explanation);
    }
}
