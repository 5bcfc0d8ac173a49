using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Selects the nodes or edges that meet all of its conditions. Immutable.</summary>
/// <param name="Kind">Whether the filter selects nodes or edges.</param>
public sealed record ElementFilter(ElementKind Kind)
{
    private readonly ImmutableArray<ElementId>? _ids;

    /// <summary>Restricts the filter to these ids, kept sorted and distinct; null allows any.</summary>
    public ImmutableArray<ElementId>? Ids
    {
        get => _ids;
        init => _ids = value is { } ids ? [.. ids.Distinct().Order()] : null;
    }

    /// <summary>The node label or edge type; null allows any.</summary>
    public string? Name { get; init; }

    /// <summary>Conditions on properties.</summary>
    public ImmutableArray<PropertyFilter> Properties { get; init; } = [];

    /// <summary>Validates the names by constructing the store queries that use them.</summary>
    internal void Validate()
    {
        if (Name is not null)
        {
            GraphQuery _ = Kind == ElementKind.Node ? new FindByLabel(Name) : new FindEdgesByType(Name);
        }

        Validate(Kind, Properties);
    }

    internal static void Validate(ElementKind kind, ImmutableArray<PropertyFilter> filters)
    {
        foreach (PropertyFilter filter in filters)
        {
            _ = new FindByProperty(kind, filter.Key, filter.Condition);
        }
    }

    internal bool IsMetBy(GraphElement element) =>
        (_ids is not { } ids || ids.BinarySearch(element.Id) >= 0)
        && (Name is null || (element.Node is { } node ? node.Labels.Contains(Name) : element.Edge!.Type == Name))
        && AreMetBy(Properties, element.Properties);

    internal static bool AreMetBy(ImmutableArray<PropertyFilter> filters, PropertyMap properties)
    {
        foreach (PropertyFilter filter in filters)
        {
            if (!properties.TryGet(filter.Key, out PropertyValue value) || !filter.Condition.IsMetBy(value))
            {
                return false;
            }
        }

        return true;
    }
}
