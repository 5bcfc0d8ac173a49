using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A node found by a vector search, and the distance of its vector from the target.</summary>
public readonly record struct NearNode(ElementId Node, double Distance);
