using SimGraph.Properties.Storage;
using SimGraph.Properties.Storage.Wal;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>A run of a storage scenario samples its cases if they exceed its limit.</summary>
public sealed class StorageSampleTests
{
    private static readonly StorageScenario Scenario = new(new WalSubject());

    [Theory]
    [InlineData(nameof(StorageMode.CrashPoints))]
    [InlineData(nameof(StorageMode.Failures))]
    [InlineData(nameof(StorageMode.Stops))]
    [InlineData(nameof(StorageMode.Rot))]
    public void A_limit_shortens_the_run_and_the_omitted_cases_are_counted(string mode)
    {
        (ScenarioRequest request, StoragePlan plan) = Enumerable.Range(1, 100)
            .Select(static seed => new ScenarioRequest { Seed = (ulong)seed, Profile = Profiles.Lite })
            .Select(static one => (Request: one, Plan: (StoragePlan)Scenario.Plan(one)))
            .First(one => one.Plan.Mode == Enum.Parse<StorageMode>(mode));
        RunResult RunWith(long work) => Scenario.Run(request, plan with { Limits = plan.Limits with { WorkMax = work } }).Result;

        RunResult whole = RunWith(WorldSeries.Unlimited), sample = RunWith(1);

        Assert.NotEqual(WorldSeries.Unlimited, plan.Limits.WorkMax);
        Assert.Equal((null, null), (whole.Violation, sample.Violation));
        Assert.DoesNotContain(WorldSeries.LeftOutCounter, whole.Counters.Keys);
        Assert.InRange(sample.Counters[WorldSeries.TriedCounter], 1, mode == nameof(StorageMode.Failures) ? 3 : 2);
        Assert.True(sample.Counters[WorldSeries.LeftOutCounter] > 0 && sample.Steps < whole.Steps);
    }

    [Fact]
    public void The_first_five_seeds_have_all_modes() => Assert.Equal(
        Enum.GetValues<StorageMode>(),
        Enumerable.Range(1, 5).Select(static seed => ((StoragePlan)Scenario.Plan(new() { Seed = (ulong)seed })).Mode).Order());

    [Fact]
    public void Each_case_comes_first_in_some_sample()
    {
        StorageLimits limits = StorageLimits.Of(Profiles.Swarm) with { WorkMax = 1 };
        int[] cases = [.. Enumerable.Range(0, 10)];
        int FirstOf(int seed) => new WorldSeries(new ScenarioRequest { Seed = 1 }, (ulong)seed, chancePoints: false, static _ => false)
            .Sample(cases, limits).First();

        Assert.Equal(cases, Enumerable.Range(1, 200).Select(FirstOf).Distinct().Order());
    }

    [Fact]
    public void The_plan_of_an_earlier_release_has_no_limit()
    {
        const string Plan =
            """
            {"Limits":{"RecoveriesMax":1,"SubsetsMax":1,"ChosenMax":1,"DepthMax":1,"FailuresMax":1,"StopsMax":1,"LivesMax":2,"FlipsMax":1}}
            """;

        Assert.Equal(WorldSeries.Unlimited, ((StoragePlan)PlanText.Read(Plan, typeof(StoragePlan))).Limits.WorkMax);
    }
}
