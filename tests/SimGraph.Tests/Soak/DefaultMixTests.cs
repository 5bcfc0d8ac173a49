using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class DefaultMixTests
{
    [Theory]
    [InlineData("", "", 0, "cluster", true)]
    [InlineData("consensus", "", 2, "consensus", false)]
    [InlineData("cluster", "", 2, "cluster", true)]
    [InlineData("consensus", "--keep-going", 2, "consensus", true)]
    [InlineData("consensus", "--scenario cluster", 0, "cluster", false)]
    [InlineData("consensus", "--seeds 2", 0, "cluster", false)]
    public void Without_a_scenario_the_consensus_cores_run_before_the_cluster(
        string failing, string options, int exitCode, string summarized, bool runsBoth)
    {
        using var folder = new TemporaryFolder();
        string summary = Path.Combine(folder.Path, "summary.json");

        // The campaigns end when no seed is left, so the result does not depend on their time.
        CommandRun run = CommandRun.Of(
            [Scenario("cluster"), Scenario("consensus")],
            [
                "run", "--time", "1h", "--from", $"{ulong.MaxValue - 3}", "--artifacts", folder.Path, "--summary", summary,
                .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            ]);

        Assert.Equal((exitCode, string.Empty), (run.ExitCode, run.Error));
        Assert.Equal((summarized, exitCode), (RunSummary.TryRead(summary)?.Scenario, RunSummary.TryRead(summary)?.ExitCode));
        Assert.Equal(runsBoth, Regex.IsMatch(run.Out, "consensus, profile swarm.*cluster, profile swarm", RegexOptions.Singleline));
        Assert.Equal(runsBoth && exitCode == 0, run.Out.EndsWith(" demo\n", StringComparison.Ordinal));

        IScenario Scenario(string name) => new ExplorationScenario(name, (world, _) =>
        {
            if (name == failing)
            {
                world.Fail(ViolationClass.Safety, "test.failing", "it fails");
            }

            return Task.CompletedTask;
        });
    }
}
