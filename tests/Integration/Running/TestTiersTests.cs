using System.Diagnostics;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Running;

public sealed class TestTiersTests
{
    [Theory]
    [InlineData("test -c Release", ".", null, "quick")]
    [InlineData("test --solution ../SimGraph.sln", "tests", null, "quick")]
    [InlineData("test", ".", "slow", "slow")]
    [InlineData("test", ".", "all", "all")]
    [InlineData("test", "properties/Coyote", null, "all")]
    [InlineData("test -c Release properties/Coyote", ".", null, "all")]
    [InlineData("test --filter-class KillTests", ".", null, "all")]
    [InlineData("run --project properties/Coyote", ".", "slow", "all")]
    public async Task Only_dotnet_test_on_the_solution_omits_the_slow_tests(string command, string folder, string? setting, string tier)
    {
        (_, string output, _) = await DotnetAsync(folder, setting, [.. Evaluation(command), "-getProperty:TestTier"]);

        Assert.Equal(tier, output.Trim());
    }

    [Fact]
    public async Task A_misspelled_setting_is_refused()
    {
        (int exitCode, string output, _) = await DotnetAsync(".", "al", [.. Evaluation("test"), "-target:CheckTestTier"]);

        Assert.Equal(1, exitCode);
        Assert.Contains("SIMGRAPH_TESTS is 'al'", output);
    }

    // This project has slow and nightly methods, and nightly rows of a slow theory.
    [Fact, Nightly("commands")]
    public async Task The_command_for_one_project_has_each_test_of_the_three_tiers()
    {
        string[] quick = await ListStopTestsAsync("quick"), slow = await ListStopTestsAsync("slow");
        string[] nightly = await ListStopTestsAsync(setting: null, "--filter-trait", "nightly=properties");

        Assert.Contains(quick, static test => test.Contains("No_task_outlives_Stop(component: \"HttpService\")", StringComparison.Ordinal));
        Assert.Contains(slow, static test => test.Contains("for_every_plan(name: \"discovery\")", StringComparison.Ordinal));
        Assert.Contains(nightly, static test => test.Contains("for_every_plan(name: \"http\")", StringComparison.Ordinal));
        Assert.Equal(quick.Concat(slow).Concat(nightly).Order(), (await ListStopTestsAsync(setting: null)).Order());
    }

    private static async Task<string[]> ListStopTestsAsync(string? setting, params string[] filter)
    {
        string[] command = ["test", "--project", "properties/Stops", "-c", BuiltPrograms.Configuration, "--no-build"];
        (_, string output, _) = await DotnetAsync(".", setting, [.. command, "--list-tests", "text", .. filter]);
        return [.. output.Split('\n').Where(static line => line.Contains(" SimGraph.Tests.Stops.", StringComparison.Ordinal))];
    }

    private static string[] Evaluation(string command) =>
        ["msbuild", RepositoryFiles.Find("tests", "Tiers", "Tiers.props"), $"-property:_Command=dotnet.dll {command}"];

    private static Task<(int ExitCode, string Out, string Error)> DotnetAsync(string folder, string? setting, string[] arguments) =>
        TestProcess.RunAsync(new ProcessStartInfo(ChildCommand.Dotnet, arguments)
        {
            WorkingDirectory = RepositoryFiles.Find(folder),
            Environment = { ["SIMGRAPH_TESTS"] = setting },
        });
}
