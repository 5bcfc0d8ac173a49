using SimGraph.Properties.Interleavings;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Strategies;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Strategies;

public sealed class StrategyCampaignTests
{
    private const int LayoutOffset = 12;

    public static TheoryData<string> Strategies => [.. StrategyCatalog.Names];

    public static TheoryData<string> Repaired => [.. InterleavingScenarios.Repaired.Select(scenario => scenario.Name)];

    public static TheoryData<string> Broken => [.. InterleavingScenarios.Broken.Select(scenario => scenario.Name)];

    [Theory]
    [MemberData(nameof(Strategies))]
    public void Each_strategy_finds_the_bug_deterministically(string strategy)
    {
        const string Bug = "interleavings-lost-wake-up";
        StrategyReport first = Explore(Bug, InterleavingScenarios.Broken, strategy, seeds: 5_000, keepGoing: false).Strategies[0];
        StrategyReport second = Explore(Bug, InterleavingScenarios.Broken, strategy, seeds: 5_000, keepGoing: false).Strategies[0];
        ViolationGroup finding = Assert.Single(first.Findings);
        Assert.Equal("interleavings.lost-wake-up", finding.First.Name);
        Assert.Equal(first.Runs, first.FirstFailure);
        Assert.Equal(first.Hash, second.Hash);
        Assert.Equal(first.Runs, second.Runs);
    }

    [Theory]
    [MemberData(nameof(Broken))]
    public void The_portfolio_finds_every_bug(string name)
    {
        CampaignReport report = Explore(
            name, InterleavingScenarios.Broken, StrategyCatalog.Portfolio, seeds: 10_000, keepGoing: false);
        ViolationGroup finding = Assert.Single(report.Strategies.SelectMany(strategy => strategy.Findings));
        Assert.Equal($"interleavings.{name["interleavings-".Length..]}", finding.First.Name);
        Assert.Equal(2, report.ExitCode);
    }

    [Theory, Slow]
    [MemberData(nameof(Repaired))]
    public void No_strategy_flags_a_repaired_twin(string name)
    {
        CampaignReport report = Explore(
            name, InterleavingScenarios.Repaired, StrategyCatalog.Portfolio, seeds: 1_050, keepGoing: true);
        Assert.All(report.Strategies, strategy => Assert.Empty(strategy.Findings));
        Assert.Equal(1_050, report.Runs);
        Assert.Equal(0, report.ExitCode);
    }

    [Fact]
    public void The_portfolio_rotates_strategies_and_reports_findings_per_strategy()
    {
        CampaignReport report = Explore(
            "interleavings-lost-wake-up", InterleavingScenarios.Broken, StrategyCatalog.Portfolio, seeds: 700, keepGoing: true);
        Assert.Equal(StrategyCatalog.Names, report.Strategies.Select(strategy => strategy.Name));
        Assert.All(report.Strategies, strategy => Assert.Equal(100, strategy.Runs));
        Assert.Contains(report.Strategies, strategy => strategy.Findings.Count == 1);
        Assert.Contains(report.Strategies, strategy => strategy.Findings.Count == 0);
    }

    [Fact]
    public void Basic_pos_is_the_strategy_of_an_ordinary_run()
    {
        ExplorationScenario sound = ExplorationScenario.Sound();
        ulong hash = sound.Run(new ScenarioRequest { Seed = 5 }).Result.Hash;
        IStrategy strategy = StrategyCatalog.Create(StrategyCatalog.BasicPos, new StrategyOptions());
        Assert.Equal(hash, sound.Run(new ScenarioRequest { Seed = 5, Choices = strategy.Begin(5) }).Result.Hash);
    }

    [Theory]
    [MemberData(nameof(Strategies))]
    public void The_artifact_of_every_strategy_replays_with_repro(string strategy)
    {
        using var folder = new TemporaryFolder();
        CommandRun explored = CommandRun.Of(
            InterleavingScenarios.Broken,
            "explore", "--strategy", strategy, "--scenario", "interleavings-lost-wake-up", "--seeds", "5000", "--artifacts", folder.Path);
        Assert.Equal(2, explored.ExitCode);
        Assert.Contains($"found by   {strategy}", explored.Out, StringComparison.Ordinal);
        string artifact = Assert.Single(Directory.GetFiles(Path.Combine(folder.Path, strategy), "*.simgraph"));
        Assert.True(File.Exists(Path.ChangeExtension(artifact, ".html")));
        Assert.Contains($"repro {artifact}", explored.Out, StringComparison.Ordinal);
        Assert.Equal(strategy == StrategyCatalog.BasicPos ? 1 : 2, File.ReadAllBytes(artifact)[LayoutOffset]);
        CommandRun replayed = CommandRun.Of(InterleavingScenarios.Broken, "repro", artifact, "--twice", "--no-events");
        Assert.Equal(2, replayed.ExitCode);
        Assert.Contains("Came back: interleavings.lost-wake-up", replayed.Out, StringComparison.Ordinal);
        Assert.Contains("the same hash both times", replayed.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("10000", 0, "dfs finished the bound 2: it ran all [0-9]+ schedules of seed 5 with at most 2 preemptions")]
    [InlineData("2", 7, "The bound 1 is not finished: it adds [0-9]+ schedules, of which 1 ran")]
    public void The_command_and_its_report_name_the_bound_that_dfs_has_finished(string runs, int exitCode, string sentence)
    {
        using var folder = new TemporaryFolder();
        string markdown = Path.Combine(folder.Path, "report.md");
        CommandRun run = CommandRun.Of(
            InterleavingScenarios.Repaired,
            "explore", "--strategy", "dfs", "--scenario", "interleavings-aba-repaired", "--preemptions", "2", "--from", "5",
            "--seeds", runs, "--artifacts", folder.Path, "--markdown", markdown);
        Assert.Equal(exitCode, run.ExitCode);
        Assert.Matches(sentence, run.Out);
        Assert.Matches(sentence, File.ReadAllText(markdown));
        Assert.Contains("Seed 5 fixes them", run.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("explore --strategy nothing --scenario interleavings-aba")]
    [InlineData("explore --scenario nothing")]
    [InlineData("explore --depth 0 --scenario interleavings-aba")]
    [InlineData("explore --seeds 0 --scenario interleavings-aba")]
    [InlineData("explore --strategy dfs --preemptions few --scenario interleavings-aba")]
    [InlineData("explore --strategy pct --preemptions 2 --scenario interleavings-aba")]
    public void A_usage_error_prints_one_line_and_exits_with_1(string line)
    {
        CommandRun run = CommandRun.Of(InterleavingScenarios.Broken, line.Split(' '));
        Assert.Equal(1, run.ExitCode);
        Assert.StartsWith("simgraph: ", run.Error, StringComparison.Ordinal);
        Assert.Equal(1, run.Error.Count(character => character == '\n'));
    }

    private static CampaignReport Explore(string name, IReadOnlyList<IScenario> scenarios, string strategy, long seeds, bool keepGoing) =>
        StrategySource.Explore(
            scenarios.First(scenario => scenario.Name == name), StrategyCatalog.CreateAll(strategy, new()),
            new ExplorerOptions { Seeds = seeds, KeepGoing = keepGoing }, CancellationToken.None);
}
