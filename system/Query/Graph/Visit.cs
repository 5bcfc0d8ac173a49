using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A node that a traversal reached, and its shortest distance from the start.</summary>
public readonly record struct Visit(ElementId Node, int Depth);
