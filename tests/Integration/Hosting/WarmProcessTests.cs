using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A run in a warm process equals the run of the same seed in a new process.</summary>
public sealed class WarmProcessTests(PatchingFixture fixture)
{
    private static readonly string Programs = BuiltPrograms.QuotedHosted;

    [Fact]
    public void Ids_hash_codes_pools_locks_garbage_and_initializers_belong_to_one_process()
    {
        var reports = new List<string>();
        using var pool = new WarmPool(reports.Add);
        HostedScenario warm = ScenarioOf(pool, $"a={Programs} survivors", $"b={Programs} survivors");
        ulong[] hashes = [.. Enumerable.Range(1, 3).Select(seed => Run(warm, (ulong)seed).Hash)];
        Assert.Empty(reports);

        var lines = new List<string>();
        var fresh = new HostedScenario(PlanOf($"a={Programs} survivors", $"b={Programs} survivors"))
        {
            Runtime = fixture.Runtime,
            Print = line => lines.Add(line.Split("| ", 2)[1]),
        };
        Assert.Equal(hashes[2], Run(fresh, seed: 3).Hash);
        string[] ofEachProcess =
        [
            "threads: 1 4 4", "task: 1", "worker: 5", "lookups: True True b",
            "class constructor", "reflection: Int32", "generated: Int64", "failing",
            "accessors: 7 7 7", "named accessors: 7 7 7", "accessor of another assembly: True", "direct: 7 8", "by token: 7 7",
            "uninitialized object: derived", "uninitialized object: base",
            "frames: PrintFrames", "allocated: alive 111111, finalized []", "collected: alive 000001, finalized [1 2 3 4]",
            "members: readonly Value", "module initializer 1", "registrations: 1", "rented: 131072 0 0",
            "converter: 1", "locks: True True True",
        ];
        Assert.Equal([.. ofEachProcess, .. ofEachProcess], lines.Where(ofEachProcess.Contains));
        Assert.Single(lines.Where(static line => line.StartsWith("lasting:", StringComparison.Ordinal)).Distinct());
        Assert.Equal(2, lines.Where(static line => line.StartsWith("objects:", StringComparison.Ordinal)).Distinct().Count());
        Assert.Equal(2 * 8, lines.Where(static line => line.StartsWith("seeded ", StringComparison.Ordinal)).Distinct().Count());
    }

    [Fact]
    public void The_JSON_library_does_not_advance_the_clock_but_the_objects_that_it_creates_do()
    {
        using WarmPool pool = WarmPool.Unchecked();
        HostedScenario warm = ScenarioOf(pool, $"m={Programs} json");

        Assert.Equal(Run(warm, seed: 1).Hash, Run(warm, seed: 1).Hash);
    }

    [Fact]
    public void A_difference_is_reported_with_its_first_event_and_both_stacks()
    {
        var reports = new List<string>();
        using var pool = new WarmPool(reports.Add, coldRuns: 1);
        HostedScenario scenario = ScenarioOf(pool, $"m={Programs} survivors interned");
        ulong[] hashes = [.. Enumerable.Range(1, 3).Select(seed => Run(scenario, (ulong)seed).Hash)];
        Assert.Matches(
            "(?s)^Seed 1 ran differently.*warm process:.* m Output seen before.*Survivors.PrintRepeated.*"
                + "new process:.* m Output first time.*Survivors.PrintInterned",
            Assert.Single(reports));
        Assert.Equal(Run(ScenarioOf(pool: null, $"m={Programs} survivors interned"), seed: 3).Hash, hashes[2]);
    }

    [Theory]
    [InlineData("separate", 1)]
    [InlineData("resolved", 2)]
    [InlineData("default", 2)]
    public void Generated_code_prevents_reuse_only_if_the_default_context_knows_it(string way, int copies)
    {
        var lines = new List<string>();
        using WarmPool pool = WarmPool.Unchecked();
        var scenario = new HostedScenario(PlanOf($"m={Programs} generated-code {way}"))
        {
            Runtime = fixture.Runtime,
            Warm = pool,
            Print = line => lines.Add(line.Split("| ", 2)[1]),
        };

        Run(scenario, seed: 1);
        Run(scenario, seed: 2);

        Assert.Equal(copies, lines.Distinct().Count(static line => line.StartsWith("copy ", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(null, 8, true)]
    [InlineData(20L, 2, true)]
    [InlineData(5L, 1, false)]
    [InlineData(20L, 16, false)]
    public void Only_a_campaign_with_several_seeds_for_each_job_is_warm_by_default(long? seeds, int jobs, bool isWarm)
    {
        using WarmPool? pool = WarmPool.ForCampaign(static _ => { }, seeds, jobs);
        Assert.Equal(isWarm, pool is not null);
    }

    private static HostedPlan PlanOf(params string[] machines) => new() { Machines = machines, RunTimeout = RealTime.NoTimeout };

    private static RunResult Run(HostedScenario scenario, ulong seed)
    {
        var request = new ScenarioRequest { Seed = seed, Profile = Profiles.Lite, Choices = new SeededChoices(seed) };
        RunResult result = scenario.Run(request).Result;
        Assert.Null(result.Violation);
        return result;
    }

    private HostedScenario ScenarioOf(WarmPool? pool, params string[] machines) =>
        new(PlanOf(machines)) { Runtime = fixture.Runtime, Warm = pool };
}
