using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>Violations of one class and name.</summary>
/// <param name="First">The first such violation.</param>
/// <param name="Case">The first failing run.</param>
/// <param name="IsFresh">Whether that run used a fresh seed rather than a variant.</param>
/// <param name="FirstRun">The number of runs needed, including the failing one.</param>
/// <param name="Runs">The number of runs with this violation.</param>
/// <param name="ArtifactPath">The path of the first failing run's artifact; null if there is none.</param>
/// <param name="ArtifactProblem">Why there is no artifact; null if there is one, or none was requested.</param>
public sealed record GuidedFinding(
    Violation First, FailingCase Case, bool IsFresh, long FirstRun, long Runs, string? ArtifactPath, string? ArtifactProblem);
