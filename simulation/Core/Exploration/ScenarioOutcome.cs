using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>The outcome of one run of a scenario.</summary>
/// <param name="Result">Verdict, hash and counts.</param>
/// <param name="Options">The options drawn for this run (machines, clients, fault kinds, limits), in a fixed order, for printing.</param>
public sealed record ScenarioOutcome(RunResult Result, IReadOnlyList<KeyValuePair<string, string>> Options)
{
    /// <summary>Further results, for a source of cases or a planner of sweeps that knows the scenario.</summary>
    internal object? Details { get; init; }
}
