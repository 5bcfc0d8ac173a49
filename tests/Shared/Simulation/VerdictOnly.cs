using System.Runtime.CompilerServices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Testing;

namespace SimGraph.Tests.Simulation;

/// <summary>
/// Runs a <see cref="StopTest"/> without shrinking its failure and without repeating it in a new process. Those steps cost several times
/// as much as its plans, and have tests of their own.
/// </summary>
internal static class VerdictOnly
{
    /// <param name="plans">The number of plans, which replaces the option <c>Plans</c>.</param>
    /// <param name="stopTest">Calls <see cref="StopTest"/> once.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    public static void Run(int plans, Action stopTest, [CallerMemberName] string test = "")
    {
        List<object> scenarios = [];
        ScenarioCollector.Collect(stopTest, scenarios.Add);
        var options = new SimulationTestOptions { Seeds = plans, ShrinkTime = TimeSpan.Zero, RepeatsInNewProcess = false };
        SimulationTest.Run((IScenario)scenarios.Single(), options: options, test: test);
    }
}
