using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Strategies;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What a campaign of hosted programs finds between its seeds.</summary>
public sealed class HostedSweepTests(PatchingFixture fixture) : IDisposable
{
    private readonly WarmPool _pool = WarmPool.Unchecked();

    public void Dispose() => _pool.Dispose();

    [Fact]
    public void A_lost_answer_at_one_of_200_calls_is_found_within_16_seeds_and_shrinks_to_that_call()
    {
        var smallest = (HostedPlan)FindAndShrink(16, ScenarioOf("server", "procedures 150", "call-procedures server 200")).Plan;

        HostedFault fault = Assert.Single(smallest.Faults);
        Assert.Equal((MachineFaultKind.AnswerLost, "POST /run-fu", 0), (fault.Kind, fault.Containing, fault.Skip));
    }

    [Fact]
    public void A_data_race_is_found_without_an_option_and_shrinks_to_one_line()
    {
        HostedScenario scenario = ScenarioOf("m", "race");
        FailingCase smallest = FindAndShrink(128, scenario);
        var plan = (HostedPlan)smallest.Plan;
        List<TraceRecord> events = [];
        var request = new ScenarioRequest { Seed = smallest.Seed, Choices = smallest.CreateChoices(), TraceListener = events.Add };
        Story story = new RecordedRun("race", events, scenario.Run(request, plan).Result.Violation).Story;

        Assert.StartsWith("wrote `count` at Threads.cs:", Assert.Single(plan.Scheduling.SwitchPlaces!), StringComparison.Ordinal);
        Assert.Matches(
            "^SWITCH on m: thread .* pauses before it writes `count` at Threads.cs:[0-9]+, and meanwhile thread .* `count` at Threads.cs",
            story.Lines.First(line => line.Event == story.StartEvent).Text);
    }

    [Fact]
    public void Each_strategy_gives_its_own_schedule_and_repeats_it()
    {
        HostedScenario scenario = ScenarioOf("server", "procedures 99", "call-procedures server 40");
        ulong HashOf(string strategy)
        {
            HostedPlan plan = scenario.Plans[0] with { Scheduling = new Scheduling { Strategy = strategy } };
            ScenarioOutcome outcome = scenario.Run(new ScenarioRequest { Seed = 1 }, plan);
            Assert.Null(outcome.Result.Violation);
            return outcome.Result.Hash;
        }

        // The fair form differs from PCT only after more steps than a window has.
        string[] strategies = [.. Scheduling.Strategies.Except([StrategyCatalog.FairPct])];
        ulong[] hashes = [.. strategies.Select(HashOf)];
        Assert.Distinct(hashes);
        Assert.Equal(hashes, strategies.Select(HashOf));
    }

    private HostedScenario ScenarioOf(string first, params string[] programs) => new(new HostedPlan
    {
        Machines = [.. programs.Select((program, index) => $"{(index == 0 ? first : "client")}={BuiltPrograms.QuotedHosted} {program}")],
        RunTimeout = RealTime.NoTimeout,
    })
    { Runtime = fixture.Runtime, Warm = _pool };

    // Continues after a failure, so that a lucky seed does not hide what the sweeps find.
    private static FailingCase FindAndShrink(int seeds, HostedScenario scenario)
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        var options = new ExplorerOptions { Seeds = seeds, Jobs = 1, KeepGoing = true, Sweeps = scenario.CreatePlanner(Profiles.Swarm) };
        List<RunDigest> runs = [];
        new Explorer(scenario, options, new ListedSource(new SeedSource(1, options.Sweeps), runs)).Run(cancellation);
        RunCase failed = runs.First(static run => run is { IsSweep: true, Violation.Name: "hosted.exit-code" }).Case;
        var shrinker = new Shrinker(scenario, FailingCase.Of(failed.Seed, failed.Plan!), new() { Jobs = 1, Time = TimeSpan.MaxValue });
        return shrinker.Run(cancellation)!.Smallest;
    }

    private sealed class ListedSource(SeedSource seeds, List<RunDigest> runs) : ICaseSource
    {
        public RunCase? Next() => seeds.Next();

        public IReadOnlyList<RunCase> Observe(RunDigest run)
        {
            runs.Add(run);
            return seeds.Observe(run);
        }
    }
}
