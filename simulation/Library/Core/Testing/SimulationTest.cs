using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Testing;

/// <summary>
/// Runs a scenario in any test framework, seed after seed, until its budget is used or a run fails. Environment variables can select one
/// run (<c>SIMGRAPH_SEED=34</c>, or <c>SIMGRAPH_REPLAY=FILE</c> for a shrunk one), break into a debugger at one of its steps
/// (<c>SIMGRAPH_BREAK_AT=1200</c>), search for its cause (<c>SIMGRAPH_CAUSE=60s</c>), or allow more time (<c>SIMGRAPH_TIME=10m</c>).
/// </summary>
public static class SimulationTest
{
    /// <summary>Tests a scenario.</summary>
    /// <param name="scenario">The scenario. Its runs execute on several threads, so they must not share state.</param>
    /// <param name="time">The time after which no new run starts. Default: a fixed amount of work, the same on every computer.</param>
    /// <param name="options">Further options; null for the defaults.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A run failed, or the test was inconclusive.</exception>
    [TestEntryPoint]
    public static void Run(
        IScenario scenario, TimeSpan? time = null, SimulationTestOptions? options = null, [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentException.ThrowIfNullOrEmpty(test);
        options ??= new SimulationTestOptions();
        options.Validate();
        RequireNoCoyoteTest();
        if (time is not null && options.Seeds is not null)
        {
            throw new ArgumentException("pass either a time or a number of seeds, not both", nameof(time));
        }

        if (ScenarioCollector.TryCollect(scenario))
        {
            return;
        }

        var name = TestName.OfCaller(test);
        var variables = TestVariables.Read(Environment.GetEnvironmentVariable);
        using FalseSuccess.Scope running = FalseSuccess.ForbidExit();
        if (!TryRunSelected(scenario, options, name, variables))
        {
            TestOutput.WriteLine($"{name}: {new TimedTest(scenario, options, name, Interrupt.Token).Run(variables.Time ?? time)}");
        }
    }

    /// <summary>Tests a function that adds machines, boots programs on them, injects faults and asserts its invariants.</summary>
    /// <param name="scenario">
    /// Called once per run, on several threads. It receives the world and the scenario's own platform, whose clock is exact.
    /// </param>
    /// <param name="time">The time after which no new run starts. Default: a fixed amount of work, the same on every computer.</param>
    /// <param name="options">Further options; null for the defaults.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A run failed, or the test was inconclusive.</exception>
    [TestEntryPoint]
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

    /// <summary>
    /// Runs every schedule of one seed that has at most a number of preemptions, those with the fewest first. The seed fixes everything
    /// else, such as latencies and faults. This suits tasks that share memory; for machines on a network, use <c>Run</c>.
    /// </summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="preemptions">The bound. <see cref="ScheduleCoverage"/> defines a preemption.</param>
    /// <param name="seed">The seed of all runs.</param>
    /// <param name="time">The test fails as inconclusive if it has not finished the bound by then. Default: a fixed amount of work.</param>
    /// <param name="options">Further options; null for the defaults. The runs do not overlap, and a schedule is not shrunk.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <returns>What was covered, which is also printed. It has no bound if an environment variable has selected a single run.</returns>
    /// <exception cref="SimulationFailedException">A run failed, or the test was inconclusive.</exception>
    [TestEntryPoint]
    public static ScheduleCoverage RunSchedules(
        IScenario scenario,
        int preemptions = 2,
        ulong seed = 1,
        TimeSpan? time = null,
        SimulationTestOptions? options = null,
        [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentOutOfRangeException.ThrowIfNegative(preemptions);
        ArgumentException.ThrowIfNullOrEmpty(test);
        options ??= new SimulationTestOptions();
        options.Validate();
        RequireNoCoyoteTest();
        if (ScenarioCollector.TryCollect(scenario))
        {
            return new ScheduleCoverage { Obstacle = "the scenario was only collected" };
        }

        var name = TestName.OfCaller(test);
        var variables = TestVariables.Read(Environment.GetEnvironmentVariable);
        using FalseSuccess.Scope running = FalseSuccess.ForbidExit();
        if (TryRunSelected(scenario, options, name, variables))
        {
            return new ScheduleCoverage { Obstacle = "an environment variable has selected a single run" };
        }

        var timed = new TimedTest(scenario, options, name, Interrupt.Token);
        ScheduleCoverage coverage = timed.RunSchedules(preemptions, seed, variables.Time ?? time);
        TestOutput.WriteLine($"{name}: {coverage}");
        return coverage;
    }

    /// <summary>Runs every schedule of a function, for one seed and up to a number of preemptions.</summary>
    /// <param name="scenario">Called once per run. It receives the world and the scenario's own platform, whose clock is exact.</param>
    /// <param name="preemptions">The bound. <see cref="ScheduleCoverage"/> defines a preemption.</param>
    /// <param name="seed">The seed of all runs, which fixes everything except the order of ready tasks.</param>
    /// <param name="time">The test fails as inconclusive if it has not finished the bound by then. Default: a fixed amount of work.</param>
    /// <param name="options">Further options; null for the defaults.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <returns>What was covered, which is also printed. It has no bound if an environment variable has selected a single run.</returns>
    /// <exception cref="SimulationFailedException">A run failed, or the test was inconclusive.</exception>
    [TestEntryPoint]
    public static ScheduleCoverage RunSchedules(
        Func<World, IPlatform, Task> scenario,
        int preemptions = 2,
        ulong seed = 1,
        TimeSpan? time = null,
        SimulationTestOptions? options = null,
        [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        options ??= new SimulationTestOptions();
        return RunSchedules(new FunctionScenario(test, scenario, options.Network), preemptions, seed, time, options, test);
    }

    // Coyote would take the threads and the clock of the campaign for those of the tested code, and wait for them.
    private static void RequireNoCoyoteTest()
    {
        if (PatchedRuntime.IsInSchedule)
        {
            throw new InvalidOperationException("StopTest and SimulationTest cannot run inside a CoyoteTest. Call them from the test "
                + "method itself: with the package SimGraph.Interception, they preempt threads too");
        }
    }

    /// <summary>Returns false if the variables select no single run.</summary>
    private static bool TryRunSelected(IScenario scenario, SimulationTestOptions options, TestName test, TestVariables variables)
    {
        var single = new SeedTest(scenario, options, test) { CauseTime = variables.CauseTime };
        if (variables.Recording is { } recording)
        {
            single.RunRecording(recording, variables.BreakAtStep);
            return true;
        }

        if (variables.Seed is { } seed)
        {
            single.Run(seed, variables.BreakAtStep);
            return true;
        }

        return false;
    }
}
