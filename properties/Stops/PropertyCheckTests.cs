using FsCheck;
using FsCheck.Fluent;
using SimGraph.Properties.Queries;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Plans;
using Xunit;

namespace SimGraph.Tests.Stops;

public sealed class PropertyCheckTests
{
    [Theory]
    [InlineData(20, 10)]
    [InlineData(1000, 1000 - PropertyCheck<int>.ShrinkRunsMax)]
    public void Shrinking_keeps_the_violation_and_is_bounded(int generated, int smallest)
    {
        Arbitrary<int> sizes = Arb.From(Gen.Constant(generated), static size => size > 0 ? [size - 1] : Array.Empty<int>());
        var check = new PropertyCheck<int>(sizes, static size => FailWith(size >= 10 ? "wanted" : "other"));

        (int plan, Violation violation) = Assert.NotNull(check.FindFailure(seed: 1, count: 1));

        Assert.Equal((smallest, "wanted"), (plan, violation.Name));
    }

    [Fact]
    public void A_plan_that_is_shrunk_as_far_as_possible_still_runs()
    {
        var scenario = new QueryScenario();
        Arbitrary<FailingCase> runs = PlannedRuns.Of(scenario, Profiles.Swarm);
        var request = new ScenarioRequest { Seed = 1, Profile = Profiles.Swarm };
        var generated = FailingCase.Of(1, scenario.Plan(request));
        FailingCase smallest = generated;
        while (runs.Shrinker(smallest).FirstOrDefault() is { } smaller)
        {
            smallest = smaller;
        }

        Assert.NotEqual(generated.Plan, smallest.Plan);
        Assert.Null(scenario.Run(request, smallest.Plan).Result.Violation);
    }

    private static RunResult FailWith(string name) => Worlds.Run(1, (world, _) =>
    {
        world.Fail(ViolationClass.Safety, name, "planted");
        return Task.CompletedTask;
    });
}
