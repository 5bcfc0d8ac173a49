using System.Collections.Immutable;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>One step of a search, which follows edges from a set of nodes. Immutable.</summary>
public sealed record EdgeStep
{
    /// <summary>The largest <see cref="Depth"/>.</summary>
    public const int DepthMax = 1000;

    /// <summary>Restricts the edges to this type; null allows all types.</summary>
    public string? Type { get; init; }

    /// <summary>The direction in which edges are followed.</summary>
    public EdgeDirection Direction { get; init; } = EdgeDirection.Outgoing;

    /// <summary>Conditions on properties of the edges.</summary>
    public ImmutableArray<PropertyFilter> Properties { get; init; } = [];

    /// <summary>The maximum number of hops.</summary>
    public int Depth { get; init; } = 1;

    /// <summary>Selects the reached nodes that are results; null selects all.</summary>
    public ElementFilter? To { get; init; }

    /// <summary>Selects the reached nodes that the search continues from; null selects all.</summary>
    public ElementFilter? Through { get; init; }

    internal void Validate()
    {
        if (Depth is < 1 or > DepthMax)
        {
            throw new ArgumentException($"'depth' is a number from 1 to {DepthMax}");
        }

        _ = new Neighbours(default, Direction, Type);
        ElementFilter.Validate(ElementKind.Edge, Properties);
        To?.Validate();
        Through?.Validate();
    }
}
