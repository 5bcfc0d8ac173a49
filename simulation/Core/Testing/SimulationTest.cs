using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Testing;

/// <summary>
/// Runs a scenario in any test framework, seed after seed, until the time is up or a run fails. Environment variables can select a single
/// run (<c>SIMGRAPH_SEED=34</c>, or <c>SIMGRAPH_REPLAY=FILE</c> for a shrunk one), break into a debugger at one of its steps
/// (<c>SIMGRAPH_BREAK_AT=1200</c>), search for its cause (<c>SIMGRAPH_CAUSE=60s</c>), or allow more time (<c>SIMGRAPH_TIME=10m</c>).
/// </summary>
public static class SimulationTest
{
    private static readonly TimeSpan DefaultTime = TimeSpan.FromSeconds(5);

    /// <summary>Tests a scenario.</summary>
    /// <param name="scenario">The scenario. Its runs execute on several threads, so they must not share state.</param>
    /// <param name="time">The time after which no new run starts. Default 5 seconds.</param>
    /// <param name="options">Further options; null for the defaults.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A run failed, or the test was inconclusive.</exception>
    public static void Run(
        IScenario scenario, TimeSpan? time = null, SimulationTestOptions? options = null, [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentException.ThrowIfNullOrEmpty(test);
        options ??= new SimulationTestOptions();
        options.Validate();
        var variables = TestVariables.Read(Environment.GetEnvironmentVariable);
        if (variables.Recording is { } recording)
        {
            new SeedTest(scenario, options, test) { CauseTime = variables.CauseTime }.RunRecording(recording, variables.BreakAtStep);
            return;
        }

        if (variables.Seed is { } seed)
        {
            new SeedTest(scenario, options, test) { CauseTime = variables.CauseTime }.Run(seed, variables.BreakAtStep);
            return;
        }

        new TimedTest(scenario, options, test).Run(variables.Time ?? time ?? DefaultTime);
    }

    /// <summary>Tests a function that adds machines, boots programs on them, injects faults and asserts its invariants.</summary>
    /// <param name="scenario">
    /// Called once per run, on several threads. It receives the world and the scenario's own platform, whose clock is exact.
    /// </param>
    /// <param name="time">The time after which no new run starts. Default 5 seconds.</param>
    /// <param name="options">Further options; null for the defaults.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A run failed, or the test was inconclusive.</exception>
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
