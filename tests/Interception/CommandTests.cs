using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Testing.Discovery;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A printed command repeats its failure, and the commands find only what a test framework would run.</summary>
public sealed class CommandTests
{
    [Fact]
    public void The_recording_of_one_stop_test_does_not_fail_another_in_the_same_method()
    {
        List<object> scenarios = [];
        ScenarioCollector.Collect(StopTwice, scenarios.Add);
        var options = new SimulationTestOptions { Seeds = 5, RepeatsInNewProcess = false };
        var failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run((IScenario)scenarios[1], options: options));
        string path = Regex.Match(failure.Message, "SIMGRAPH_REPLAY=\"?(.*?\\.simgraph)").Groups[1].Value;
        void Replay(int call) => new SeedTest((IScenario)scenarios[call], options, new("test")).RunRecording(path, null);

        Replay(0);
        Assert.Equal(failure.Violation!.Name, Assert.Throws<SimulationFailedException>(() => Replay(1)).Violation!.Name);
    }

    [Fact]
    public void A_method_of_MSTest_is_no_test_without_the_attribute_of_its_class()
    {
        Assert.False(Skips.Cover(new(typeof(Listed), typeof(Listed).GetMethod(nameof(Listed.Run))!)));
        Assert.True(Skips.Cover(new(typeof(Unlisted), typeof(Unlisted).GetMethod(nameof(Unlisted.Run))!)));
    }

    private static void StopTwice()
    {
        StopTest.Run(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
        StopTest.Run(static (_, stop) => Task.WhenAny(LoopAsync(), Task.Delay(Timeout.Infinite, stop)));
    }

    private static async Task LoopAsync()
    {
        while (true)
        {
            await Task.Delay(100);
        }
    }

    [TestClass]
    private static class Listed
    {
        [TestMethod]
        public static void Run()
        {
        }
    }

    private static class Unlisted
    {
        [TestMethod]
        public static void Run()
        {
        }
    }

    [AttributeUsage(AttributeTargets.Class)]
    private sealed class TestClassAttribute : Attribute;

    [AttributeUsage(AttributeTargets.Method)]
    private sealed class TestMethodAttribute : Attribute;
}
