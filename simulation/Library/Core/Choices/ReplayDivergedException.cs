namespace SimGraph.Simulation.Choices;

/// <summary>A replay diverged from its recording: the code has changed, or the run is not deterministic.</summary>
internal sealed class ReplayDivergedException(string message) : Exception(message);
