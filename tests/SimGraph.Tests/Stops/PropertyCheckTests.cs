using FsCheck;
using FsCheck.Fluent;
using SimGraph.Properties;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Plans;
using Xunit;

namespace SimGraph.Tests.Stops;

public sealed class PropertyCheckTests
{
    private const int StepsMax = 1000;
    private const int Stages = 4;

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

    [Theory, Slow]
    [InlineData("cluster")]
    [InlineData("fanout")]
    [InlineData("backup")]
    [InlineData("discovery")]
    [InlineData("query")]
    [InlineData("http")]
    public void Shrinking_ends_and_its_plans_run(string name)
    {
        var scenario = (IPlannedScenario)ScenarioCatalog.All.Single(one => one.Name == name);
        Arbitrary<FailingCase> runs = PlannedRuns.Of(scenario, Profiles.Swarm);
        var request = new ScenarioRequest { Seed = 1, Profile = Profiles.Swarm };
        List<FailingCase> steps = [FailingCase.Of(1, scenario.Plan(request))];
        while (steps.Count <= StepsMax && runs.Shrinker(steps[^1]).FirstOrDefault() is { } smaller)
        {
            steps.Add(smaller);
        }

        Assert.InRange(steps.Count, 2, StepsMax);

        // An invalid value stays in the plan for many steps, so a few runs suffice.
        foreach (FailingCase[] stage in steps.Chunk((steps.Count / Stages) + 1))
        {
            Violation? violation = scenario.Run(request, stage[^1].Plan).Result.Violation;
            Assert.True(violation is null, $"{violation} in {stage[^1].Plan}");
        }
    }

    private static RunResult FailWith(string name) => Worlds.Run(1, (world, _) =>
    {
        world.Fail(ViolationClass.Safety, name, "planted");
        return Task.CompletedTask;
    });
}
