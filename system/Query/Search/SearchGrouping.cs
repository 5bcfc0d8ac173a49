using System.Collections.Immutable;

namespace SimGraph.Query;

/// <summary>Groups the elements found, and computes a count and sums for each group.</summary>
/// <param name="By">The properties to group by. If empty, all elements form one group.</param>
/// <param name="Sums">The properties to sum. Missing values are ignored; one that is not a number fails the search.</param>
public sealed record SearchGrouping(ImmutableArray<string> By, ImmutableArray<string> Sums);
