using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph.Model;

/// <summary>A node or an edge. Only a node has labels, and only an edge has ends and a type.</summary>
internal sealed record Element(
    ElementKind Kind, ElementId Id, LabelSet Labels, PropertyMap Properties, ElementId From = default, ElementId To = default,
    string? Type = null)
{
    public PropertyValue? this[string key] => Properties.TryGet(key, out PropertyValue value) ? value : null;

    public GraphNode ToNode() => new(Id, Labels, Properties);

    public GraphEdge ToEdge() => new(Id, From, To, Type!, Properties);
}
