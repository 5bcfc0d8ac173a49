namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>A variant of a failing case.</summary>
/// <param name="Key">Names the edit, which a pass tries only once.</param>
/// <param name="Case">The variant.</param>
internal readonly record struct ShrinkCandidate(string Key, FailingCase Case);
