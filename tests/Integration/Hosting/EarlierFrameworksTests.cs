using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Programs for earlier versions of .NET use their own libraries.</summary>
public sealed class EarlierFrameworksTests(PatchingFixture fixture)
{
    [Fact]
    public async Task A_program_for_version_8_prints_what_it_does_on_that_runtime()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string project = RepositoryFiles.Find("tests", "Programs", "Net8Program");
        var command = new ChildCommand(ChildCommand.Dotnet, ["build", "-c", "Release", "-m:1", "-v", "q"], project, RealTime.NoTimeout);
        ChildResult built = await ChildProcess.RunAsync(command, cancellation);
        Assert.True(built.ExitCode == 0, string.Join('\n', built.Out.Concat(built.Error)));
        var lines = new List<string>();
        string machine = $"m={HostedCommandText.Quote(project)}/bin/Release/net8.0/Net8Program.dll";
        var plan = new HostedPlan { Machines = [machine], RunTimeout = RealTime.NoTimeout };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => lines.Add(line.Split("| ", 2)[^1]) };

        RunResult result = scenario.Run(new ScenarioRequest { Seed = 1, Profile = Profiles.Performance }).Result;

        Assert.True(result.Violation is null, result.Violation?.Message);
        Assert.Equal(await File.ReadAllLinesAsync(Path.Join(project, "expected.txt"), cancellation), lines);

        string program = $"{project}/bin/Release/net8.0/Net8Program.dll";
        string runtime = Path.GetDirectoryName(fixture.Runtime.Dotnet)!;
        Assert.Null(new EarlierFrameworks(runtime).FallbackOf(program));
        Assert.Equal("install the runtime Microsoft.NETCore.App 8", new EarlierFrameworks(runtime: project).FallbackOf(program)?.Remedy);

        string core = Assert.Single(Directory.GetDirectories(Path.Join(runtime, "shared", InstalledRuntime.Core)));
        string earlier = new EarlierFrameworks(runtime).FoldersOf(program)[0];
        var patcher = new ProgramPatcher(core, earlier);
        Assert.NotNull(patcher.Patch(Path.Join(earlier, JsonClock.File)));
        Assert.False(patcher.MayChange(Path.Join(core, JsonClock.File), isFramework: true));
    }
}
