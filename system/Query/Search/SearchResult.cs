using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>One result of a search: an element, a path or a group.</summary>
public sealed record SearchResult
{
    public GraphNode? Node { get; init; }

    public GraphEdge? Edge { get; init; }

    /// <summary>The distance between the element's vector and that of <see cref="GraphSearch.Nearest"/>; null for other searches.</summary>
    public double? Distance { get; init; }

    /// <summary>The value that <see cref="GraphSearch.Algorithm"/> computed; null if there is none or no source reaches the node.</summary>
    public PropertyValue? Value { get; init; }

    public SearchPath? Path { get; init; }

    public SearchGroup? Group { get; init; }
}
