using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Violations of one class and name that one strategy found.</summary>
/// <param name="First">The first such violation.</param>
/// <param name="Seed">The seed of the first failing run.</param>
/// <param name="FirstRun">The number of runs that the strategy needed, including the failing one.</param>
/// <param name="Runs">The number of runs with this violation.</param>
/// <param name="ArtifactPath">The path of the first failing run's artifact; null if there is none.</param>
/// <param name="ArtifactProblem">Why there is no artifact; null if there is one, or none was requested.</param>
public sealed record StrategyFinding(Violation First, ulong Seed, long FirstRun, long Runs, string? ArtifactPath, string? ArtifactProblem);
