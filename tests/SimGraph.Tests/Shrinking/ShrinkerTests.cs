using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Shrinking;

public sealed class ShrinkerTests
{
    private static readonly ErrandScenario Scenario = new();

    [Fact]
    public void Only_the_parts_that_the_failure_needs_remain()
    {
        ShrinkReport report = Shrink(jobs: 2)!;
        var plan = (ErrandPlan)report.Smallest.Plan;
        Assert.True(report.IsFinished);
        Assert.Equal(ErrandScenario.Broken, report.Last.Result.Violation?.Name);
        Assert.Equal(2, plan.Couriers);
        Assert.Equal(TimeSpan.FromMilliseconds(1), plan.Time);
        Assert.Equal(new Errand(TimeSpan.Zero, ErrandKind.Fragile, 0), Assert.Single(plan.Errands));
        Assert.Equal(
            new ErrandPlan { Couriers = plan.Couriers, Time = plan.Time, Errands = plan.Errands, Road = new RoadOptions { Holes = true } },
            plan);
    }

    [Fact]
    public void Choices_that_do_not_matter_are_fixed_and_the_one_that_does_is_not()
    {
        ShrinkReport report = Shrink(jobs: 2)!;
        Assert.True(report.Smallest.Fixed.ContainsKey("errand.weather"));
        Assert.False(report.Smallest.Fixed.ContainsKey("errand.luck"));
        ScenarioOutcome again = Scenario.Run(
            new ScenarioRequest { Seed = report.Smallest.Seed, Choices = report.Smallest.CreateChoices() }, report.Smallest.Plan);
        Assert.Equal(report.Last.Result.Hash, again.Result.Hash);
    }

    [Fact]
    public void Lists_of_all_kinds_get_shorter()
    {
        var plan = (Bakery.Plan)ShrinkFirstSeed(new Bakery.Scenario<int>()).Smallest.Plan;
        Assert.Equal([1, 1, 1, 1, 1, 1], plan.Counts);
    }

    [Fact]
    public void The_smallest_run_has_no_more_faults_than_the_first()
    {
        ShrinkReport report = ShrinkFirstSeed(new ChattyScenario());
        Assert.NotEmpty(report.First.Result.Faults);
        Assert.Empty(report.Last.Result.Faults);
        Assert.NotEmpty(report.Smallest.Fixed);
    }

    [Fact]
    public void The_result_does_not_depend_on_the_number_of_threads()
    {
        ShrinkReport[] reports = [.. ((int[])[1, 2, 5]).Select(jobs => Shrink(jobs)!)];
        Assert.Single(reports.Select(report => PlanText.Write(report.Smallest.Plan)).Distinct());
        Assert.Single(reports.Select(report => string.Join(' ', report.Smallest.Fixed)).Distinct());
        Assert.Single(reports.Select(report => report.Smallest.Seed).Distinct());
    }

    [Fact]
    public void Small_plans_are_tried_before_large_ones()
    {
        var scenario = new NightWatchScenario();
        (ulong seed, long first) = FindLateFailure(scenario);
        long before = scenario.MillisecondsWatched;
        var shrinker = new Shrinker(
            scenario, FailingCase.Of(seed, new NightWatchPlan()), new ShrinkOptions { Jobs = 1, Time = RealTime.NoTimeout })
        {
            Progress = (_, _, accepted) => before = accepted == 1 ? scenario.MillisecondsWatched - before : before,
        };
        Assert.NotNull(shrinker.Run(TestContext.Current.CancellationToken));
        Assert.InRange(before, first, 2 * first);
    }

    [Fact]
    public void The_fault_of_the_original_run_is_kept_although_other_runs_fail_through_another()
    {
        var plan = new TwoWaysPlan
        {
            Errands = [.. Enumerable.Range(0, 8).Select(static at => new Errand(TimeSpan.FromSeconds(at), ErrandKind.Fragile, 0))],
            Disk = new DiskFaultOptions { ReadErrorPartsPerMillion = 1 },
        };

        var smallest = (TwoWaysPlan)new Shrinker(
            new TwoWaysScenario(), FailingCase.Of(TwoWaysScenario.Seed, plan), new ShrinkOptions { Jobs = 1, Time = RealTime.NoTimeout })
            .Run(TestContext.Current.CancellationToken)!.Smallest.Plan;

        Assert.Equal((1, 0), (smallest.Errands.Count, smallest.Disk.ReadErrorPartsPerMillion));
    }

    [Fact]
    public void A_run_that_does_not_fail_is_not_shrunk() =>
        Assert.Null(
            new Shrinker(Scenario, FailingCase.Of(1, new ErrandPlan { Couriers = 2 }), new ShrinkOptions())
                .Run(TestContext.Current.CancellationToken));

    [Fact]
    public void A_timeout_returns_a_partial_result()
    {
        FailingCase failing = Failing();
        ShrinkReport report = new Shrinker(Scenario, failing, new ShrinkOptions { Time = TimeSpan.FromTicks(1) })
            .Run(TestContext.Current.CancellationToken)!;
        Assert.False(report.IsFinished);
        Assert.Same(failing, report.Smallest);
    }

    [Fact]
    public void Fixed_sites_return_their_fixed_answers_and_other_sites_are_unaffected()
    {
        const ulong Seed = 5;
        var choices = new PlanChoices(FixedSites.Of(Seed, ("plan.low", FixedAnswer.Least), ("plan.high", FixedAnswer.Largest)));
        var seeded = new PlanChoices(new SeededChoices(Seed));
        for (int i = 0; i < 20; i++)
        {
            Assert.Equal(0, choices.Draw("low", 10));
            Assert.Equal(9, choices.Draw("high", 10));
            Assert.Equal(seeded.Draw("free", 1000), choices.Draw("free", 1000));
        }
    }

    private static (ulong Seed, long Milliseconds) FindLateFailure(NightWatchScenario scenario)
    {
        const long Late = 6_000;
        for (ulong seed = 1; ; seed++)
        {
            long before = scenario.MillisecondsWatched;
            if (scenario.Run(new ScenarioRequest { Seed = seed }, new NightWatchPlan()).Result.Violation is not null
                && scenario.MillisecondsWatched - before > Late)
            {
                return (seed, scenario.MillisecondsWatched - before);
            }
        }
    }

    private static ShrinkReport ShrinkFirstSeed(IPlannedScenario scenario) =>
        new Shrinker(
            scenario, FailingCase.Of(1, scenario.Plan(new ScenarioRequest { Seed = 1 })),
            new ShrinkOptions { Jobs = 2, Time = RealTime.NoTimeout }).Run(TestContext.Current.CancellationToken)!;

    private static FailingCase Failing() =>
        FailingCase.Of(ErrandScenario.FailingSeed, Scenario.Plan(new ScenarioRequest { Seed = ErrandScenario.FailingSeed }));

    private static ShrinkReport? Shrink(int jobs) =>
        new Shrinker(Scenario, Failing(), new ShrinkOptions { Jobs = jobs, Time = RealTime.NoTimeout })
            .Run(TestContext.Current.CancellationToken);

    public sealed record TwoWaysPlan
    {
        public IReadOnlyList<Errand> Errands { get; init; } = [];

        public DiskFaultOptions Disk { get; init; } = new();
    }

    /// <summary>One seed fails through a line of its plan, and every seed through the rate of read errors.</summary>
    private sealed class TwoWaysScenario : PlannedScenario<TwoWaysPlan>
    {
        public const ulong Seed = 100;

        public override string Name => "two-ways";

        public override string Description => "for tests: two causes of one violation";

        public override IReadOnlyList<string> RequiredProbes => [];

        public override ScenarioOutcome Run(ScenarioRequest request, TwoWaysPlan plan) => new(
            new World(request.ToWorldOptions()).Run((world, _) =>
            {
                if ((request.Seed == Seed && plan.Errands.Count > 0) || plan.Disk.ReadErrorPartsPerMillion > 0)
                {
                    world.Fail(ViolationClass.Safety, "store.stuck", "the store is stuck");
                }

                return Task.CompletedTask;
            }),
            []);

        protected override TwoWaysPlan Draw(PlanChoices choices, string profile) => new();
    }
}
