namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>A plan that differs from another in one way.</summary>
/// <param name="Key">Describes the edit. It stays the same if other parts of the plan change.</param>
/// <param name="Plan">The edited plan.</param>
internal sealed record PlanEdit(string Key, object Plan);
