using System.Reflection;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>A plan that differs from another in one way.</summary>
/// <param name="Key">Describes the edit. It stays the same if other parts of the plan change.</param>
/// <param name="Plan">The edited plan.</param>
internal sealed record PlanEdit(string Key, object Plan)
{
    /// <summary>The single list item that the edit removes, or the value that it resets; null for other edits.</summary>
    public object? Removed { get; init; }

    /// <summary>The property that the edit resets to its default; null for other edits.</summary>
    public PropertyInfo? Reset { get; init; }
}
