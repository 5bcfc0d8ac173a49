using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The aggregates of one group.</summary>
/// <param name="By">The group's key values, in the order of <see cref="SearchGrouping.By"/>; null for a missing property.</param>
/// <param name="Count">The number of elements in the group.</param>
/// <param name="Sums">The sums, in the order of <see cref="SearchGrouping.Sums"/>.</param>
public sealed record SearchGroup(ImmutableArray<PropertyValue?> By, long Count, ImmutableArray<PropertyValue> Sums);
