using System.Collections.Immutable;

namespace SimGraph.Storage.Graph;

/// <summary>Edges in ascending id order, and whether more follow in the requested range.</summary>
public readonly record struct EdgePage(ImmutableArray<GraphEdge> Edges, bool More);
