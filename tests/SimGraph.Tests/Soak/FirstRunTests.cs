using SimGraph.Properties;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Scenarios;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The output of <c>run</c> explains itself, and claims only what was checked.</summary>
public sealed class FirstRunTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_promise_has_held_only_in_the_runs_that_checked_it()
    {
        string output = RunFourSeeds(static world =>
        {
            world.CountPromise("no money is lost", world.Options.Seed > 1);
            world.CountPromise("no money is lost", world.Options.Seed > 2);
            world.CountPromise("refunds arrive", isChecked: false);
        });
        Assert.Matches(@"promises held no money is lost \(3 runs\)\n +not checked +whether refunds arrive\n", output);
    }

    [Fact]
    public void No_promise_is_said_to_hold_beside_a_violation()
    {
        string output = RunFourSeeds(static world =>
        {
            world.CountPromise("no money is lost");
            if (world.Options.Seed == 3)
            {
                world.Fail(ViolationClass.Safety, "test.lost", "a coin is missing");
            }
        });
        Assert.Contains("a coin is missing", output, StringComparison.Ordinal);
        Assert.DoesNotContain("no money is lost", output, StringComparison.Ordinal);
    }

    [Fact]
    public void The_summary_names_its_subject_and_faults_in_words_and_omits_empty_figures()
    {
        string output = RunFourSeeds(static world => Array.ForEach(["disk.bit-rot", "chance-point.wal.batch-of-one"], world.CountFault));
        Assert.Matches("(?s)Simulating: for tests: bank.*rare but legal.*disk 4: corrupted block", output);
        Assert.DoesNotMatch("chance-point|virtual|commits", output);
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("consensus")]
    public void A_default_scenario_has_promises_and_describes_each_probe_that_it_misses(string name)
    {
        IScenario scenario = ScenarioNames.Find(ScenarioCatalog.All, name);
        RunResult result = scenario.Run(new ScenarioRequest { Seed = 1, Profile = Profiles.Lite }).Result;
        IEnumerable<string> missed = result.Probes.Keys.Where(probe => result.Probes[probe].Hits == 0);
        Assert.All(scenario.RequiredProbes.Union(missed), probe => Assert.NotNull(((IDescribedProbes)scenario).DescribeProbe(probe)));
        Assert.Contains(PromiseCounters.In(result.Counters), static promise => promise.Runs > 0);
    }

    [Fact]
    public void A_planted_deadlock_names_its_tasks_and_its_bug()
    {
        CommandRun run = CommandRun.Of(ScenarioCatalog.All, "repro", "7", "--scenario", "interleavings-lock-order-inversion");
        Assert.Matches("wait forever: forward, backward.*opposite orders", run.Out);
    }

    private string RunFourSeeds(Action<World> body)
    {
        var scenario = new ExplorationScenario("bank", (world, _) =>
        {
            body(world);
            return Task.CompletedTask;
        });
        return CommandRun.Of([scenario], "run", "--scenario", "bank", "--seeds", "4", "--jobs", "1", "--artifacts", _folder.Path).Out;
    }
}
