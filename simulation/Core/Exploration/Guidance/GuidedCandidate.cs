using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>A run to execute.</summary>
/// <param name="Case">The run's seed and plan.</param>
/// <param name="IsFresh">Whether its plan was drawn from its seed; false for a variant.</param>
internal sealed record GuidedCandidate(FailingCase Case, bool IsFresh);
