using System.Text.RegularExpressions;
using SimGraph.Properties;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The campaigns end when no seed is left, so no result depends on their time.</summary>
public sealed class MixTests : IDisposable
{
    private static readonly string[] Table = [.. ScenarioMix.Weights.Select(static row => row.Scenario)];

    private readonly TemporaryFolder _folder = new();

    private RunSummary Summary => RunSummary.TryRead(Path.Combine(_folder.Path, "summary.json"))!;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Each_scenario_is_in_the_table_or_a_preset_or_a_toy() => Assert.Equal(
        ScenarioCatalog.All.Select(static one => one.Name).Order(), Table.Concat(ScenarioMix.Presets).Concat(ScenarioMix.Toys).Order());

    [Theory]
    [InlineData("run")]
    [InlineData("explore")]
    public void The_scenarios_of_the_table_start_in_its_order_and_each_runs_even_if_the_time_is_up(string command)
    {
        List<string> started = [];
        CommandRun run = Run($"{command} --cpu-time 1ms --jobs 1", (name, _) => started.Add(name));

        Assert.Equal((0, "cluster"), (run.ExitCode, Summary.Scenario));
        Assert.Equal(Table, started.Distinct());
        Assert.Equal(Table, Summary.Scenarios!.Where(static one => one.Runs > 0).Select(static one => one.Scenario));
    }

    [Theory]
    [InlineData("run --seeds 2", "cluster")]
    [InlineData("run --variant explore", "cluster")]
    [InlineData("run --scenario mailboxes", "mailboxes")]
    [InlineData("explore --seeds 2", "cluster")]
    [InlineData("explore --strategy dfs", "cluster")]
    public void Some_options_select_one_scenario(string command, string scenario)
    {
        Assert.Equal(0, Run(command, (name, _) => Assert.Equal(scenario, name)).ExitCode);
        Assert.Equal((scenario, null), (Summary.Scenario, Summary.Scenarios));
    }

    [Theory]
    [InlineData("", 4, "consensus", 0)]
    [InlineData("--keep-going", 2, "http", 4)]
    public void A_violation_ends_all_scenarios_or_the_most_severe_one_decides(string option, int exitCode, string decisive, int runsOfLast)
    {
        CommandRun run = Run($"run --jobs 1 --shrink-time 0 {option}", static (name, world) =>
        {
            if (name is "consensus" or "http")
            {
                world.Fail(name == "http" ? ViolationClass.Safety : ViolationClass.Leak, $"test.{name}", "it fails");
            }
        });

        Assert.Equal((exitCode, exitCode, decisive), (run.ExitCode, Summary.ExitCode, Summary.Scenario));
        Assert.Equal(runsOfLast, Summary.Scenarios![^1].Runs);
        Assert.Contains("--scenario consensus --profile swarm", run.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("WARNING", run.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void A_required_probe_of_any_scenario_counts_although_another_hits_one_of_its_name()
    {
        IScenario[] scenarios =
        [
            new ExplorationScenario("consensus", static (_, _) => Task.CompletedTask, "test.large"),
            new ExplorationScenario("cluster", static (_, platform) => Hit(platform), "test.large"),
        ];
        CommandRun run = CommandRun.Of(scenarios, "run", "--time", "1h", "--from", $"{ulong.MaxValue - 300}");

        Assert.Equal(7, run.ExitCode);
        Assert.Contains("WARNING: in consensus, required, and never hit: test.large", run.Out, StringComparison.Ordinal);

        static Task Hit(SimGraph.Runtime.IPlatform platform)
        {
            platform.Probes.Sometimes(true, "test.large");
            return Task.CompletedTask;
        }
    }

    [Fact]
    public void The_output_is_one_short_summary_and_only_the_verbose_one_has_counters()
    {
        static void CountMuch(string name, World world)
        {
            world.Count($"exemption.of-{name}");
            world.CountFault($"{name}.fault");
            world.CountPromise($"{name} holds");
        }

        string brief = Run("run", CountMuch).Out;
        string verbose = Run("run --verbose", CountMuch).Out;

        Assert.InRange(brief.Count(static character => character == '\n'), 1, 40);
        Assert.Single(Regex.Matches(brief, "Violations: none"));
        Assert.EndsWith(" demo\n", brief, StringComparison.Ordinal);
        Assert.DoesNotContain("exemption.", brief, StringComparison.Ordinal);
        Assert.All(Table, name => Assert.Contains($"{name} 4", brief, StringComparison.Ordinal));
        Assert.All(Table, name => Assert.Matches($@"exemption\.of-{name} +4\b", verbose));
    }

    private CommandRun Run(string line, Action<string, World> body)
    {
        IScenario StandIn(IScenario real) => new ExplorationScenario(real.Name, (world, _) =>
        {
            body(real.Name, world);
            return Task.CompletedTask;
        });
        return CommandRun.Of(
            [.. ScenarioCatalog.All.Select(StandIn)],
            [
                .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries), "--time", "1h", "--from", $"{ulong.MaxValue - 3}",
                "--artifacts", _folder.Path, "--summary", Path.Combine(_folder.Path, "summary.json"),
            ]);
    }
}
