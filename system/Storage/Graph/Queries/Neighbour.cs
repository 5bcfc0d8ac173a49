namespace SimGraph.Storage.Graph;

/// <summary>An edge of the queried node, and the node at the edge's other end.</summary>
public readonly record struct Neighbour(ElementId Edge, string Type, ElementId Node);
