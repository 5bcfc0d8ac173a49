namespace SimGraph.Storage.Graph;

/// <summary>Like <see cref="Neighbours"/>, for readers in the same process: the node is known to exist, and a page has any size.</summary>
internal readonly record struct NeighbourRange(ElementId Node, EdgeDirection Direction, string? Type, ElementId After, int Limit);
