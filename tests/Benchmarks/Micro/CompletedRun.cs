using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Benchmarks;

/// <summary>
/// A measured run of the simulator. A world can run only once, so each invocation creates its own and performs thousands of operations.
/// </summary>
internal static class CompletedRun
{
    /// <summary>Runs a scenario from a fixed seed.</summary>
    /// <exception cref="InvalidOperationException">The run has a violation.</exception>
    public static RunResult Of(Func<World, IPlatform, Task> scenario)
    {
        RunResult result = new World(new WorldOptions { Seed = 1 }).Run(scenario);
        return result.Violation is null ? result : throw new InvalidOperationException($"the run failed: {result.Violation}");
    }
}
