namespace SimGraph.Storage.Graph;

/// <summary>An immutable snapshot of a node.</summary>
public sealed record GraphNode(ElementId Id, LabelSet Labels, PropertyMap Properties);
