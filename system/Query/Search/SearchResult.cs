using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>One result of a search: an element, a path or a group.</summary>
public sealed record SearchResult
{
    /// <summary>A node.</summary>
    public GraphNode? Node { get; init; }

    /// <summary>An edge.</summary>
    public GraphEdge? Edge { get; init; }

    /// <summary>How far the vector of the element is from that of <see cref="GraphSearch.Nearest"/>; null without one.</summary>
    public double? Distance { get; init; }

    /// <summary>What <see cref="GraphSearch.Algorithm"/> computed for the node; null without one, or if no source reaches it.</summary>
    public PropertyValue? Value { get; init; }

    /// <summary>A path.</summary>
    public SearchPath? Path { get; init; }

    /// <summary>A group.</summary>
    public SearchGroup? Group { get; init; }
}
