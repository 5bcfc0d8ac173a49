using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.EndToEnd;

/// <summary>Without a patched runtime, a scenario can end the real process.</summary>
public sealed class EarlyExitTests
{
    [Fact]
    public async Task An_exit_before_the_verdict_is_no_success()
    {
        using var folder = new TemporaryFolder();
        using var tool = new ToolFolder();

        string output = await tool.RunAsync(
            (int)ViolationClass.Harness, "run", "--seeds", "1", "--assembly", UserAssembly.WriteTests<ExitingUserTests>(folder.Path));

        Assert.Contains("Environment.Exit(0) has ended the real process", output, StringComparison.Ordinal);
    }
}

public abstract class ExitingUserTests(ITestOutputHelper output)
{
    [Fact]
    public void Exits()
    {
        output.WriteLine("begins");
        SimulationTest.Run(static (_, _) =>
        {
            Environment.Exit(0);
            return Task.CompletedTask;
        });
    }
}
