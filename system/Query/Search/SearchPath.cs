using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A path: edge i connects nodes i and i + 1.</summary>
/// <param name="Nodes">The nodes of the path; at least one.</param>
/// <param name="Edges">The edges of the path; one fewer than nodes.</param>
public sealed record SearchPath(ImmutableArray<GraphNode> Nodes, ImmutableArray<GraphEdge> Edges);
