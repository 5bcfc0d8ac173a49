namespace SimGraph.Storage.Graph;

/// <summary>An immutable snapshot of a directed edge.</summary>
public sealed record GraphEdge(ElementId Id, ElementId From, ElementId To, string Type, PropertyMap Properties);
