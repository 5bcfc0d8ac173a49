using System.Collections.Immutable;

namespace SimGraph.Storage.Graph;

/// <summary>Nodes in ascending id order, and whether more follow in the requested range.</summary>
public readonly record struct NodePage(ImmutableArray<GraphNode> Nodes, bool More);
