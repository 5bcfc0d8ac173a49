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
        Assert.DoesNotContain(TestVariables.SeedName, failure.Message, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_function_that_depends_on_its_process_passes_and_says_so()
    {
        var scenario = new FunctionScenario(
            "test", (_, harness) => harness.Clock.DelayAsync(TimeSpan.FromSeconds(TestProcess.IsChild ? 1 : 2), default), OneSeed.Network);
        if (!ScenarioCollector.TryCollect(scenario))
        {
            Assert.Matches(
                "^1 seed passed. Not checked: .*depends on state", new TimedTest(scenario, OneSeed, new("test")).Run(time: null));
        }
    }

    [Fact]
    public void Other_inputs_in_a_collection_or_a_time_make_another_scenario()
    {
        static ScenarioIdentity Of(object input) => ScenarioIdentity.Of(() => input, OneSeed);

        object[] inputs =
        [
            new List<int> { 1 }, new List<int> { 2 }, new HashSet<int> { 3 }, new Dictionary<int, int> { [1] = 4 },
            new Dictionary<int, int> { [1] = 5 }, new DateTime(6), new DateTime(7),
        ];
        Assert.Distinct(inputs.Select(Of));
        Assert.Equal(Of(new HashSet<int> { 1, 2 }), Of(new HashSet<int> { 2, 1 }));
    }

    [Fact]
    public void A_test_can_refuse_to_be_invoked_again()
    {
        var test = new TimedTest(
            new FunctionScenario("test", UserTests.VisitHashedPeersAsync, new()), OneSeed with { RepeatsInNewProcess = false },
            new("test"));

        Assert.Matches("^1 seed passed. Not checked: .*RepeatsInNewProcess", test.Run(time: null));
    }

    [Fact]
    public void A_function_that_cannot_be_found_again_passes_and_says_so()
    {
        var id = Guid.NewGuid();
        var scenario = new FunctionScenario("test", async (world, _) => world.Count($"{id}"), OneSeed.Network);
        if (!ScenarioCollector.TryCollect(scenario))
        {
            Assert.Matches(
                "^1 seed passed. Not checked: .*has other values", new TimedTest(scenario, OneSeed, new("test")).Run(time: null));
        }
    }
}
