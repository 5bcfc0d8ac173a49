using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The order of the search, on a scenario that decides by its plan which runs fail.</summary>
public sealed class HostedShrinkerTests
{
    private const int Events = 8;

    private static readonly HostedPlan Drawn = new()
    {
        Machines = ["db=a", "m=b"],
        Faults = [.. Enumerable.Range(0, 29).Select(static skip => Crash(skip, seconds: 2))],
        Network = NetworkFaultOptions.Lite,
        Scheduling = new Scheduling { Processors = 2, IsPoolBounded = true },
        Calendar = new RunCalendar { Boundary = DateBoundary.Midnight, UntilBoundary = TimeSpan.FromSeconds(1) },
    };

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Dozens_of_faults_shrink_to_the_needed_ones_whatever_the_number_of_jobs(int jobs)
    {
        ShrinkReport report = Shrink(jobs, static (_, plan) => plan.Scheduling.IsPoolBounded
            && plan.Faults!.Any(static fault => fault.Skip == 1)
            && plan.Faults!.Any(static fault => fault.Skip == 6 && fault.Duration >= TimeSpan.FromSeconds(0.5)));
        var plan = (HostedPlan)report.Smallest.Plan;
        Assert.Equal([Crash(1, seconds: 0), Crash(6, seconds: 1)], plan.Faults);
        Assert.Equal(
            (NetworkFaultOptions.None, new Scheduling { IsPoolBounded = true }, new RunCalendar(), 2L, true),
            (plan.Network, plan.Scheduling, plan.Calendar, RunFaults.Count(plan, report.Last.Result), report.IsFinished));
        Assert.InRange(report.Candidates, 1, 40 * jobs);
        Assert.InRange(report.Accepted, 1, report.Candidates);
    }

    [Fact]
    public void Faults_by_chance_become_rarer_with_other_seeds()
    {
        ShrinkReport report = Shrink(1, static (seed, plan) => plan.Network.ResetPartsPerMillion >= (seed == 2 ? 20 : 200));
        Assert.Equal(2UL, report.Smallest.Seed);
        Assert.Equal(1, RunFaults.Count((HostedPlan)report.Smallest.Plan, report.Last.Result));
    }

    [Fact]
    public void The_first_candidate_has_only_the_faults_that_occurred()
    {
        List<HostedPlan> plans = [];
        Shrink(1, (_, plan) =>
        {
            plans.Add(plan);
            return true;
        });
        Assert.Equal(Events, plans[1].Faults!.Count);
        Assert.Equal(
            (Drawn.Network.ResetPartsPerMillion, 0), (plans[1].Network.ResetPartsPerMillion, plans[1].Network.StallPartsPerMillion));
    }

    private static HostedFault Crash(int skip, int seconds) =>
        new(MachineFaultKind.Crash, "db", TimeSpan.FromSeconds(seconds)) { Event = "flush", Skip = skip };

    private static ShrinkReport Shrink(int jobs, Func<ulong, HostedPlan, bool> fails) =>
        new ShrinkLoop(new ByPlan(fails), FailingCase.Of(42, Drawn), new ShrinkOptions { Jobs = jobs, Time = TimeSpan.MaxValue })
            .Run(new HostedPasses(), TestContext.Current.CancellationToken)!;

    private sealed class ByPlan(Func<ulong, HostedPlan, bool> fails) : PlannedScenario<HostedPlan>
    {
        public override string Name => "by-plan";

        public override string Description => "fails as the test says";

        public override IReadOnlyList<string> RequiredProbes => [];

        public override ScenarioOutcome Run(ScenarioRequest request, HostedPlan plan)
        {
            RunResult result = new World(request.ToWorldOptions()).Run((world, _) =>
            {
                for (int i = 0; i < plan.Network.ResetPartsPerMillion / 20; i++)
                {
                    world.CountFault("network.reset");
                }

                if (fails(request.Seed, plan))
                {
                    world.Fail(ViolationClass.Safety, "test.failed", "as planned");
                }

                return Task.CompletedTask;
            });
            int[] begun = [.. plan.Faults!.Index().Where(static fault => fault.Item.Skip < Events).Select(static fault => fault.Index)];
            return new ScenarioOutcome(result with { BegunFaults = begun }, []);
        }

        protected override HostedPlan Draw(PlanChoices choices, string profile) => Drawn;
    }
}
