using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Shrinking;

public sealed class ShrinkCommandTests
{
    private static readonly IScenario[] Scenarios = [new ErrandScenario(), ExplorationScenario.Sound()];

    [Fact]
    public void Shrinking_a_seed_writes_a_test_and_a_recording_that_replays()
    {
        using var folder = new TemporaryFolder();
        string test = Path.Join(folder.Path, "Bug-1.cs");
        string seed = ErrandScenario.FailingSeed.ToString(CultureInfo.InvariantCulture);
        CommandRun shrunk = CommandRun.Of(
            Scenarios, "shrink", seed, "--scenario", "errands", "--artifacts", folder.Path, "--test", test,
            "--time", RealTime.NoLimitArgument);
        string artifact = Assert.Single(Directory.GetFiles(folder.Path, "errands-errand.broken-??????-shrunk.simgraph"));

        Assert.Equal((0, string.Empty), (shrunk.ExitCode, shrunk.Error));
        Assert.Contains("nothing smaller is left to try", shrunk.Out, StringComparison.Ordinal);
        Assert.Contains("new Errand(TimeSpan.Zero, ErrandKind.Fragile, 0)", shrunk.Out, StringComparison.Ordinal);
        Assert.Contains("SAFETY errand.broken", shrunk.Out, StringComparison.Ordinal);
        Assert.Contains("public sealed class Bug_1", File.ReadAllText(test), StringComparison.Ordinal);

        CommandRun repro = CommandRun.Of(Scenarios, "repro", artifact, "--no-events", "--twice");
        Assert.Equal(2, repro.ExitCode);
        Assert.Contains("Came back: errand.broken", repro.Out, StringComparison.Ordinal);

        CommandRun again = CommandRun.Of(Scenarios, "shrink", artifact, "--artifacts", folder.Path, "--time", RealTime.NoLimitArgument);
        Assert.Equal(0, again.ExitCode);
        Assert.Contains(", 0 kept", again.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shrink")]
    [InlineData("shrink missing.simgraph")]
    [InlineData("shrink 1 --scenario sound")]
    [InlineData("shrink 1 --scenario errands --time soon")]
    [InlineData("shrink 1 --scenario errands --jobs 0")]
    [InlineData("shrink 1 --scenario nothing")]
    public void A_usage_error_prints_one_line_and_exits_with_1(string line) =>
        CommandRun.Of(Scenarios, line.Split(' ')).AssertIsUsageError();
}
