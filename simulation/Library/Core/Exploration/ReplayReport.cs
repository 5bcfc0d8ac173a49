using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>How a replay compares with what was recorded.</summary>
/// <param name="Artifact">The recorded run.</param>
/// <param name="Outcome">The replay.</param>
/// <param name="ChangedAssemblies">Assemblies that differ from those of the recorded run; empty for the same build.</param>
public sealed record ReplayReport(RunArtifact Artifact, ScenarioOutcome Outcome, IReadOnlyList<string> ChangedAssemblies)
{
    /// <summary>Whether the replay matches the recorded run in every step and event.</summary>
    public bool HashCameBack => Outcome.Result.Hash == Artifact.Hash && Outcome.Result.Steps == Artifact.Steps;

    /// <summary>Whether the replay has the recorded violation, or both runs have none.</summary>
    public bool ViolationCameBack =>
        Outcome.Result.Violation?.Name == Artifact.Violation?.Name && Outcome.Result.Violation?.Class == Artifact.Violation?.Class;

    /// <summary>Whether the replay diverged: it requested a different choice than the recorded run did.</summary>
    public bool Diverged => Outcome.Result.Violation?.Name == World.ReplayDiverged;
}
