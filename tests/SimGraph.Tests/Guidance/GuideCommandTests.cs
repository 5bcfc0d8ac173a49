using SimGraph.Simulation.Exploration;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Guidance;

public sealed class GuideCommandTests
{
    private static readonly IScenario[] Scenarios = [new StairScenario(), ExplorationScenario.Sound()];

    [Fact]
    public void A_failure_of_a_variant_is_recorded_reproduced_and_shrunk()
    {
        using var folder = new TemporaryFolder();
        CommandRun guided = CommandRun.Of(
            Scenarios, "guide", "--scenario", "stairs", "--runs", "2000", "--artifacts", folder.Path, "--shrink-time", "0");
        Assert.Equal((2, string.Empty), (guided.ExitCode, guided.Error));
        Assert.Contains("a variant", guided.Out, StringComparison.Ordinal);

        string artifact = Assert.Single(Directory.GetFiles(folder.Path, "*-guided.simgraph"));
        Assert.True(File.Exists(Path.ChangeExtension(artifact, ".html")));
        Assert.Contains("Came back: stairs.top", CommandRun.Of(Scenarios, "repro", artifact, "--no-events").Out, StringComparison.Ordinal);
        CommandRun shrunk = CommandRun.Of(Scenarios, "shrink", artifact, "--artifacts", folder.Path, "--time", RealTime.NoLimitArgument);
        Assert.Equal(0, shrunk.ExitCode);
        Assert.Single(Directory.GetFiles(folder.Path, "*-shrunk.simgraph"));
    }

    [Fact, Slow]
    public void The_command_estimates_the_remaining_coverage()
    {
        CommandRun flat = CommandRun.Of(
            Scenarios, "guide", "--scenario", "stairs", "--until-flat", "100", "--fresh", "100", "--jobs", "1");
        Assert.Equal(0, flat.ExitCode);
        Assert.Contains(
            "one more fresh run shows a new pair with a probability of about 0 (Good-Turing)", flat.Out, StringComparison.Ordinal);
        Assert.Contains("Ended because runs showed nothing new.", flat.Out, StringComparison.Ordinal);
        Assert.Contains("Violations: none", flat.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("guide --scenario sound")]
    [InlineData("guide --scenario nothing")]
    [InlineData("guide --scenario stairs --fresh 101")]
    [InlineData("guide --scenario stairs --runs 0")]
    [InlineData("guide --scenario stairs --until-flat many")]
    public void A_usage_error_prints_one_line_and_exits_with_1(string line) =>
        CommandRun.Of(Scenarios, line.Split(' ')).AssertIsUsageError();
}
