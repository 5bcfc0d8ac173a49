using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Causes;

public sealed class UnvariedFaultTests
{
    [Theory]
    [InlineData(true, "test.outage")]
    [InlineData(false, "crash")]
    public void A_fault_that_the_plan_does_not_list_is_named_and_not_ruled_out(bool isCounted, string name)
    {
        IReadOnlyList<string> lines = CauseOf(new OutagePlan(Unlisted: 1, isCounted, Listed: []));

        Assert.Contains($"These faults could not be varied, because no element of the plan removes them: {name}.", lines);
        Assert.StartsWith("The failure may need a fault that could not be varied", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Listed_faults_are_varied_even_if_each_one_suffices() => Assert.StartsWith(
        "The failure needs no particular fault", CauseOf(new OutagePlan(0, IsCounted: true, Listed: [1, 2]))[^1], StringComparison.Ordinal);

    [Fact]
    public void No_fault_is_ruled_out_if_a_needed_part_of_the_plan_may_inject_it() => Assert.StartsWith(
        "The failure needs 7", CauseOf(new OutagePlan(0, IsCounted: true, Listed: [7]))[^1], StringComparison.Ordinal);

    private static IReadOnlyList<string> CauseOf(OutagePlan plan) => CauseText.Of(
        new CauseSearch(new OutageScenario(), FailingCase.Of(1, plan), new CauseOptions { Time = TimeSpan.FromHours(1) })
            .Run(TestContext.Current.CancellationToken)!);

    private sealed record OutagePlan(int Unlisted, bool IsCounted, IReadOnlyList<int> Listed);

    private sealed class OutageScenario : WorldScenario<OutagePlan>
    {
        public override string Name => "outages";

        public override string Description => "fails after any outage";

        public override IReadOnlyList<string> RequiredProbes => [];

        protected override OutagePlan Draw(PlanChoices choices, string profile) => new(0, IsCounted: true, []);

        protected override Task PlayAsync(World world, IPlatform harness, OutagePlan plan)
        {
            if (plan.Unlisted + plan.Listed.Count > 0)
            {
                world.Trace.Emit(TraceKind.Crash, machine: null, 0, 0, null);
                if (plan.IsCounted)
                {
                    world.CountFault("test.outage");
                }

                world.Fail(ViolationClass.Safety, "test.lost", "the outage has lost a write");
            }

            return Task.CompletedTask;
        }
    }
}
