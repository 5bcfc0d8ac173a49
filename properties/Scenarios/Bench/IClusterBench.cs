using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties.Bench;

/// <summary>Benchmarks a cluster of three machines under a given load.</summary>
public interface IClusterBench
{
    /// <summary>
    /// Runs once on the calling thread: boots the three machines, applies the load for the given virtual time, and stops. The request's
    /// profile determines the faults. The result's <c>cluster.commits</c> counter is the number of committed client writes.
    /// </summary>
    ScenarioOutcome Run(ScenarioRequest request, ClusterBenchLoad load);
}
