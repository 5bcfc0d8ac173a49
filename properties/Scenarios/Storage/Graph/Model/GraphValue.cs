using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph.Model;

/// <summary>An immutable graph. It has no adjacency lists, counters or index entries: every query scans the elements.</summary>
/// <param name="Elements">The nodes and edges.</param>
/// <param name="Indexes">For each index, the last element that its build has reached, or null if the index is complete.</param>
internal sealed record GraphValue(
    ImmutableSortedDictionary<ElementId, Element> Elements, ImmutableSortedDictionary<IndexDefinition, ElementId?> Indexes)
{
    public static GraphValue Empty { get; } =
        new(ImmutableSortedDictionary<ElementId, Element>.Empty, ImmutableSortedDictionary<IndexDefinition, ElementId?>.Empty);

    public CommandLimits Limits { get; init; } = CommandLimits.Default;

    /// <summary>All nodes or all edges, in the order of their ids.</summary>
    public IEnumerable<Element> All(ElementKind kind) => Elements.Values.Where(element => element.Kind == kind);

    public Element? Find(ElementKind kind, ElementId id) => Elements.TryGetValue(id, out Element? one) && one.Kind == kind ? one : null;

    public IEnumerable<Element> EdgesOf(ElementId node, EdgeDirection direction) => All(ElementKind.Edge).Where(edge =>
        (edge.From == node && direction != EdgeDirection.Incoming) || (edge.To == node && direction != EdgeDirection.Outgoing));

    public bool IsComplete(IndexDefinition index) => Indexes.TryGetValue(index, out ElementId? last) && last is null;
}
