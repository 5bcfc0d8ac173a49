using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Testing;

/// <summary>
/// Runs a scenario in a test of any framework, with one seed after another, until the time is up or a run fails. The environment can
/// ask for one run only (<c>SIMGRAPH_SEED=34</c>, with a debugger also <c>SIMGRAPH_BREAK_AT=1200</c>, a step), for a search of its cause
/// (<c>SIMGRAPH_CAUSE=60s</c>), or for more time (<c>SIMGRAPH_TIME=10m</c>).
/// </summary>
public static class SimulationTest
{
    private static readonly TimeSpan DefaultTime = TimeSpan.FromSeconds(5);

    /// <summary>Tests a scenario.</summary>
    /// <param name="scenario">What to run. Its runs share nothing: they are on several threads.</param>
    /// <param name="time">For how long new runs begin. Default 5 seconds.</param>
    /// <param name="options">Everything else.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A run failed, or the test proved nothing.</exception>
    public static void Run(
        IScenario scenario, TimeSpan? time = null, SimulationTestOptions? options = null, [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentException.ThrowIfNullOrEmpty(test);
        options ??= new SimulationTestOptions();
        options.Validate();
        var variables = TestVariables.Read(Environment.GetEnvironmentVariable);
        if (variables.Seed is { } seed)
        {
            new SeedTest(scenario, options, test) { CauseTime = variables.CauseTime }.Run(seed, variables.BreakAtStep);
            return;
        }

        new TimedTest(scenario, options, test).Run(variables.Time ?? time ?? DefaultTime);
    }

    /// <summary>Tests a function that adds machines, boots programs on them, injects faults and asserts what must hold.</summary>
    /// <param name="scenario">
    /// Called once for each run, on several threads. It gets the world, and the platform of the scenario itself, whose clock is exact.
    /// </param>
    /// <param name="time">For how long new runs begin. Default 5 seconds.</param>
    /// <param name="options">Everything else.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A run failed, or the test proved nothing.</exception>
    public static void Run(
        Func<World, IPlatform, Task> scenario,
        TimeSpan? time = null,
        SimulationTestOptions? options = null,
        [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        options ??= new SimulationTestOptions();
        Run(new FunctionScenario(test, scenario, options.Network), time, options, test);
    }
}
