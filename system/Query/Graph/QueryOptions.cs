using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Sizes and limits of queries over a graph.</summary>
public sealed record QueryOptions
{
    /// <summary>Sizes of the streams.</summary>
    public StreamOptions Stream { get; init; } = new();

    /// <summary>Elements that are read at a time. Default 256.</summary>
    public int PageSize { get; init; } = 256;

    /// <summary>Nodes that one traversal may meet: it remembers each. Default 1 million.</summary>
    public int VisitedMax { get; init; } = 1_000_000;

    /// <summary>Labels that one count may meet. Default 65,536.</summary>
    public int GroupsMax { get; init; } = 65_536;

    /// <summary>Elements and edges of nodes that one search may read. Default 10 million.</summary>
    public long ReadMax { get; init; } = 10_000_000;

    /// <summary>
    /// Bytes that one search may remember, about: of elements that it has met, groups, and results to sort. Default 64 MiB.
    /// </summary>
    public long MemoryMax { get; init; } = 64 << 20;

    /// <summary>
    /// The label of bookkeeping nodes, whose only edges are loops. Searches and scans of all nodes leave both out, unless they select by
    /// id or label. Default none.
    /// </summary>
    public string? HiddenLabel { get; init; }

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

    internal bool Hides(GraphNode node) => HiddenLabel is { } label && node.Labels.Contains(label);
}
