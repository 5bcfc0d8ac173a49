using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Sizes and limits of queries over a graph.</summary>
public sealed record QueryOptions
{
    public StreamOptions Stream { get; init; } = new();

    /// <summary>Elements read per page. Default 256.</summary>
    public int PageSize { get; init; } = 256;

    /// <summary>Maximum nodes that one traversal may visit; each is kept in memory. Default 1 million.</summary>
    public int VisitedMax { get; init; } = 1_000_000;

    /// <summary>Maximum distinct labels in one count. Default 65,536.</summary>
    public int GroupsMax { get; init; } = 65_536;

    /// <summary>Maximum elements and adjacency entries that one search may read. Default 10 million.</summary>
    public long ReadMax { get; init; } = 10_000_000;

    /// <summary>Approximate memory limit in bytes for one search's visited elements, groups and results to sort. Default 64 MiB.</summary>
    public long MemoryMax { get; init; } = 64 << 20;

    /// <summary>
    /// The label of bookkeeping nodes, whose only edges are self-loops. Searches and full scans omit these nodes and edges, unless they
    /// select by id or label. Default none.
    /// </summary>
    public string? HiddenLabel { get; init; }

    /// <summary>Tells the bookkeeping nodes from other nodes with <see cref="HiddenLabel"/>.</summary>
    internal Predicate<GraphNode> IsHiddenNode { get; init; } = static _ => true;

    /// <summary>Tells the bookkeeping edges from other self-loops of a hidden node.</summary>
    internal Predicate<GraphEdge> IsHiddenLoop { get; init; } = static _ => true;

    /// <summary>The memory of all vector indexes together. A property whose index does not fit is searched without one.</summary>
    internal long VectorIndexBytesMax { get; init; } = VectorIndexCache.DefaultBytesMax;

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        Stream.Validate();
        ArgumentOutOfRangeException.ThrowIfLessThan(PageSize, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(PageSize, GraphLimits.ElementsPerAnswerMax);
        ArgumentOutOfRangeException.ThrowIfLessThan(VisitedMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(GroupsMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(ReadMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(MemoryMax, 1);
        new ElementFilter(ElementKind.Node) { Name = HiddenLabel }.Validate();
    }

    internal bool Hides(GraphNode node) => HiddenLabel is { } label && node.Labels.Contains(label) && IsHiddenNode(node);
}
