using System.Diagnostics;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The commands, and the tests themselves, on the output of a project with the package SimGraph.Interception.</summary>
public sealed class InterceptedAssemblyTests
{
    private static readonly string Tests = BuiltPrograms.Of("tests/Interception", "SimGraph.Interception.Tests");

    [Fact]
    public async Task A_command_runs_a_web_scenario_on_the_patched_runtime_of_its_assembly()
    {
        using var folder = new TemporaryFolder();
        ProcessStartInfo start = TestProcess.Dotnet(
            BuiltPrograms.Of("soak", "simgraph"), "run", "--assembly", Tests, "--scenario", "No_order_is_placed_twice", "--seeds", "2");
        start.WorkingDirectory = folder.Path;

        (int exitCode, string output, string error) = await TestProcess.RunAsync(start);

        Assert.True(exitCode == 0, output + error);
        Assert.DoesNotContain("new process", output, StringComparison.Ordinal);
    }
}
