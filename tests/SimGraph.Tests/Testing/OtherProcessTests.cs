using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Testing;

/// <summary>A test repeats its seeds in a new process.</summary>
public sealed class OtherProcessTests
{
    private static readonly SimulationTestOptions OneSeed = new() { Seeds = 1, Jobs = 1 };

    [Fact]
    public void A_loop_over_a_hashed_set_is_reported_with_its_first_event_and_the_usual_causes()
    {
        var failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(UserTests.VisitHashedPeersAsync, options: OneSeed));

        Assert.Equal(ViolationClass.Nondeterminism, failure.Violation!.Class);
        Assert.Matches(@"(?s)here +#\d+ step .*there +#\d+ step .*ImmutableHashSet", failure.Message);
    }

    [Fact, Slow]
    public void A_function_that_depends_on_its_process_passes_and_says_so()
    {
        var scenario = new FunctionScenario(
            "test", (_, harness) => harness.Clock.DelayAsync(TimeSpan.FromSeconds(TestProcess.IsChild ? 1 : 2), default), OneSeed.Network);
        if (!ScenarioCollector.TryCollect(scenario))
        {
            Assert.Matches("^1 seed passed. Not checked: .*depends on state", new TimedTest(scenario, OneSeed, "test").Run(time: null));
        }
    }

    [Fact]
    public void A_function_that_cannot_be_found_again_passes_and_says_so()
    {
        var id = Guid.NewGuid();
        var scenario = new FunctionScenario("test", async (world, _) => world.Count($"{id}"), OneSeed.Network);
        if (!ScenarioCollector.TryCollect(scenario))
        {
            Assert.Matches("^1 seed passed. Not checked: .*has other values", new TimedTest(scenario, OneSeed, "test").Run(time: null));
        }
    }
}
