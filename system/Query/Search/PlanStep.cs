using System.Collections.Immutable;

namespace SimGraph.Query;

/// <summary>One step of a query plan.</summary>
/// <param name="Name">The operation, such as "index" or "sort".</param>
/// <param name="On">The labels, types and properties that the operation uses.</param>
/// <param name="Elements">An upper bound on the elements read or returned; null if unknown in advance.</param>
public sealed record PlanStep(string Name, ImmutableArray<string> On, long? Elements = null);
