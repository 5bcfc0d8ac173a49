using System.Diagnostics;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class ExplorationCampaignTests
{
    private static readonly ExplorerOptions Options = new() { Jobs = 2, Seeds = 200 };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void A_planted_race_is_found_and_the_campaign_ends_with_the_first_seed_that_shows_it()
    {
        ExplorationScenario scenario = ExplorationScenario.LostUpdate();
        CampaignReport report = new Explorer(scenario, Options).Run(Cancellation);

        ViolationGroup group = Assert.Single(report.Violations);
        Assert.Equal((ViolationClass.Safety, "test.lost-update"), (group.First.Class, group.First.Name));
        Assert.Equal(2, report.ExitCode);
        Assert.Equal(group.FirstSeed, report.FromSeed + (ulong)report.Runs - 1);
        Assert.All(Seeds(report.FromSeed, group.FirstSeed), seed => Assert.Null(Once(scenario, seed).Violation));
        Assert.Equal("test.lost-update", Once(scenario, group.FirstSeed).Violation?.Name);
    }

    [Fact]
    public void A_campaign_that_keeps_going_counts_every_seed_that_fails()
    {
        ExplorationScenario scenario = ExplorationScenario.LostUpdate();
        CampaignReport report = new Explorer(scenario, Options with { KeepGoing = true }).Run(Cancellation);

        ulong[] failing = [.. Seeds(1, 201).Where(seed => Once(scenario, seed).Violation is not null)];
        ViolationGroup group = Assert.Single(report.Violations);
        Assert.Equal(200, report.Runs);
        Assert.Equal((failing[0], failing.Length), (group.FirstSeed, group.Runs));
        Assert.InRange(failing.Length, 1, 199);
    }

    [Fact]
    public void The_report_of_a_range_of_seeds_does_not_depend_on_the_number_of_threads()
    {
        CampaignReport one = new Explorer(ExplorationScenario.Sound(), Options with { Jobs = 1 }).Run(Cancellation);
        CampaignReport many = new Explorer(ExplorationScenario.Sound(), Options with { Jobs = 5 }).Run(Cancellation);

        Assert.Equal(one.Hash, many.Hash);
        Assert.Equal((one.Runs, one.RunsTwice, one.Steps, one.VirtualTime), (many.Runs, many.RunsTwice, many.Steps, many.VirtualTime));
        Assert.Equal(one.Counters, many.Counters);
        Assert.Equal(one.Faults, many.Faults);
        Assert.Equal(one.Probes, many.Probes);
        Assert.Equal(0, many.ExitCode);
        Assert.Empty(many.RequiredProbesMissed);
        Assert.Equal(200, many.Faults.Values.Sum(fault => fault.Runs));
        Assert.True(many.Counters["cluster.commits"] > 2000);
        Assert.Equal((200L, 0L), (many.Probes["test.impossible"].Evaluations, many.Probes["test.impossible"].Hits));
    }

    [Fact]
    public void A_required_probe_that_no_run_hits_is_named_and_fails_a_campaign_that_is_long_enough()
    {
        var scenario = new ExplorationScenario("quiet", (_, _) => Task.CompletedTask, "test.never", "test.also-never");
        CampaignReport report = new Explorer(scenario, Options).Run(Cancellation);
        Assert.Equal(["test.also-never", "test.never"], report.RequiredProbesMissed);
        Assert.Contains("test.also-never, test.never", report.Shortcoming, StringComparison.Ordinal);
        Assert.Equal(7, report.ExitCode);

        CampaignReport shorter = new Explorer(scenario, Options with { Seeds = 199 }).Run(Cancellation);
        Assert.Equal((2, null, 0), (shorter.RequiredProbesMissed.Count, shorter.Shortcoming, shorter.ExitCode));

        CampaignReport faultless = new Explorer(scenario, Options with { Profile = Profiles.Performance }).Run(Cancellation);
        Assert.Equal((2, null, 0), (faultless.RequiredProbesMissed.Count, faultless.Shortcoming, faultless.ExitCode));
    }

    [Fact]
    public void About_one_run_in_twenty_is_run_twice()
    {
        CampaignReport report = new Explorer(ExplorationScenario.Sound(), Options with { Seeds = 2000 }).Run(Cancellation);
        Assert.InRange(report.RunsTwice, 60, 140);
    }

    [Fact]
    public void A_run_that_reads_a_real_clock_is_found_to_be_nondeterministic()
    {
        var scenario = new ExplorationScenario("clocked", async (world, platform) =>
        {
            await ExplorationScenario.RaceAsync(world, platform);
            world.Trace.Emit(global::SimGraph.Simulation.Trace.TraceKind.Client, null, Stopwatch.GetTimestamp());
        });
        AssertNondeterministic(scenario);
    }

    [Fact]
    public void A_run_that_depends_on_state_shared_with_other_runs_is_found_to_be_nondeterministic()
    {
        int runs = 0;
        var scenario = new ExplorationScenario("shared", async (world, platform) =>
        {
            await ExplorationScenario.RaceAsync(world, platform);
            world.Trace.Emit(global::SimGraph.Simulation.Trace.TraceKind.Client, null, Interlocked.Increment(ref runs));
        });
        AssertNondeterministic(scenario);
    }

    [Fact]
    public void A_scenario_that_throws_outside_of_its_world_is_a_violation_with_its_seed()
    {
        CampaignReport report = new Explorer(new Throwing(), Options with { FromSeed = 7, ArtifactFolder = "not-written" })
            .Run(Cancellation);
        ViolationGroup group = Assert.Single(report.Violations);
        Assert.Equal((ViolationClass.Safety, 7ul), (group.First.Class, group.FirstSeed));
        Assert.NotNull(group.ArtifactProblem);
        Assert.False(Directory.Exists("not-written"));
    }

    [Fact]
    public void A_run_that_outlasts_its_grace_is_reported()
    {
        // Long enough for a run to start, although other tests consume CPU time in the same process.
        ExplorerOptions options = Options with { CpuTime = TimeSpan.FromMilliseconds(300), Grace = TimeSpan.Zero };
        CampaignReport report = new Explorer(Endless(), options).Run(Cancellation);
        Assert.Equal((0L, 7), (report.Unfinished, report.ExitCode));
        Assert.Equal(report.Runs == 0 ? [] : ["harness.run-too-long"], report.Violations.Select(static group => group.First.Name));
    }

    [Fact]
    public void A_budget_of_work_selects_the_same_seeds_for_any_number_of_jobs()
    {
        CampaignReport Run(IScenario scenario, int jobs) =>
            new Explorer(scenario, new ExplorerOptions { Work = 100_000, Jobs = jobs }).Run(Cancellation);

        CampaignReport one = Run(ExplorationScenario.Sound(), jobs: 1), many = Run(ExplorationScenario.Sound(), jobs: 7);
        Assert.InRange(one.Runs, 10, 1000);
        Assert.Equal((one.Runs, one.Hash, 0L), (many.Runs, many.Hash, many.Unfinished));

        // The second seed alone uses the budget. Other threads reach the later seeds first, which fail or never end.
        var uneven = new ExplorationScenario("uneven", static async (world, _) =>
        {
            Assert.NotEqual(3ul, world.Options.Seed);
            for (int step = 0; world.Options.Seed > 3 || (world.Options.Seed == 2 && step < 100_000); step++)
            {
                await Task.Yield();
            }
        });
        Assert.All([Run(uneven, jobs: 1), Run(uneven, jobs: 4)], static report => Assert.Equal((2L, 0), (report.Runs, report.ExitCode)));
    }

    [Fact]
    public void A_run_that_uses_the_whole_budget_ends_the_later_ones_before_its_own_verdict()
    {
        CancellationToken later = default;
        var scenario = new ExplorationScenario("long", async (world, _) =>
        {
            if (world.Options.Seed == 2)
            {
                later = world.Options.Abort;
            }

            while (world.Options.Seed > 1 || !later.IsCancellationRequested)
            {
                await Task.Yield();
            }
        });

        CampaignReport report = new Explorer(scenario, Options with { Work = 1000, RunTwicePercent = 0 }).Run(Cancellation);

        Assert.Equal((1L, 0L, 0), (report.Runs, report.Unfinished, report.ExitCode));
    }

    [Fact]
    public void A_run_that_takes_too_long_is_abandoned_and_reported()
    {
        CampaignReport report = new Explorer(
            Endless(), Options with { Seeds = 3, RunTimeMax = TimeSpan.FromMilliseconds(1), KeepGoing = true }).Run(Cancellation);
        ViolationGroup group = Assert.Single(report.Violations);
        Assert.Equal(("harness.run-too-long", 3L, 1ul), (group.First.Name, group.Runs, group.FirstSeed));
    }

    [Fact]
    public void A_cancelled_campaign_ends_and_reports_its_progress()
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var begun = new TaskCompletionSource();
        var scenario = new ExplorationScenario("endless", async (_, _) =>
        {
            begun.TrySetResult();
            while (true)
            {
                await Task.Yield();
            }
        });
        var explorer = new Explorer(scenario, Options);
        CampaignReport? report = null;
        var thread = new Thread(() => report = explorer.Run(cancellation.Token));
        thread.Start();
#pragma warning disable xUnit1031, VSTHRD002 // The test coordinates real threads.
        begun.Task.Wait(Cancellation);
#pragma warning restore xUnit1031, VSTHRD002
        cancellation.Cancel();
        thread.Join();
        Assert.True(report!.Interrupted);
        Assert.Equal(130, report.ExitCode);
        Assert.Contains(1ul, report.UnfinishedSeeds);
        Assert.Equal(0, explorer.Progress.Runs);
    }

    [Theory]
    [InlineData("mild", 1, 1)]
    [InlineData("swarm", 0, 1)]
    [InlineData("swarm", 1, 0)]
    public void Options_out_of_range_are_refused(string profile, int jobs, long seeds) => Assert.ThrowsAny<ArgumentException>(
        () => new Explorer(ExplorationScenario.Sound(), new ExplorerOptions { Profile = profile, Jobs = jobs, Seeds = seeds }));

    internal static ExplorationScenario Endless() => new("endless", async (_, _) =>
    {
        while (true)
        {
            await Task.Yield();
        }
    });

    private static void AssertNondeterministic(ExplorationScenario scenario)
    {
        CampaignReport report = new Explorer(scenario, Options with { Jobs = 1, RunTwicePercent = 100 }).Run(Cancellation);
        ViolationGroup group = Assert.Single(report.Violations);
        Assert.Equal((ViolationClass.Nondeterminism, "nondeterminism.run-twice"), (group.First.Class, group.First.Name));
        Assert.Contains("first different event", group.First.Message, StringComparison.Ordinal);
        Assert.Contains("Client", group.First.Message, StringComparison.Ordinal);
        Assert.Equal(5, report.ExitCode);
    }

    private static RunResult Once(ExplorationScenario scenario, ulong seed) => scenario.Run(new ScenarioRequest { Seed = seed }).Result;

    private static IEnumerable<ulong> Seeds(ulong from, ulong before)
    {
        for (ulong seed = from; seed < before; seed++)
        {
            yield return seed;
        }
    }

    private sealed class Throwing : IScenario
    {
        public string Name => "throwing";

        public string Description => "throws";

        public IReadOnlyList<string> RequiredProbes => [];

        public ScenarioOutcome Run(ScenarioRequest request) => throw new InvalidOperationException("a broken scenario");
    }
}
