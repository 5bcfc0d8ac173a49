using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Reads elements from one snapshot for one search, within its budget.</summary>
internal sealed class ElementReader(GraphView view, GraphSearch search, QueryOptions options, CancellationToken cancellation)
{
    public SearchBudget Budget { get; } = new(search, options, view.Reader.Memory);

    /// <summary>The maximum number of index matches to collect.</summary>
    public int CollectedMax => options.VisitedMax;

    public int PageSize => options.PageSize;

    /// <summary>Returns an element, or null if it does not exist.</summary>
    public async ValueTask<GraphElement?> FindAsync(ElementKind kind, ElementId id)
    {
        Budget.Read();
        GraphElement found = kind == ElementKind.Node
            ? new GraphElement(((NodeAnswer)await AskAsync(new GetNode(id))).Node, null)
            : new GraphElement(null, ((EdgeAnswer)await AskAsync(new GetEdge(id))).Edge);
        return found is { Node: null, Edge: null } ? null : found;
    }

    /// <summary>Reads an element that must exist because another element, an index or an earlier page refers to it.</summary>
    public async ValueTask<GraphElement> ElementAsync(ElementKind kind, ElementId id) =>
        await FindAsync(kind, id) ?? throw Missing(kind == ElementKind.Node ? "node" : "edge", id);

    public async ValueTask<GraphNode> NodeAsync(ElementId id) => (await ElementAsync(ElementKind.Node, id)).Node!;

    public async ValueTask<GraphEdge> EdgeAsync(ElementId id) => (await ElementAsync(ElementKind.Edge, id)).Edge!;

    /// <summary>Whether an element meets a filter. A hidden one does so only if it is selected by id or label.</summary>
    public async ValueTask<bool> SelectsAsync(ElementFilter filter, GraphElement element) => filter.IsMetBy(element)
        && (filter is { Ids: not null } or { Kind: ElementKind.Node, Name: not null } || !await IsHiddenAsync(element));

    /// <summary>Whether an edge meets the conditions of a step on its properties.</summary>
    public async ValueTask<bool> FollowsAsync(EdgeStep step, ElementId edge) =>
        step.Properties.IsEmpty || ElementFilter.AreMetBy(step.Properties, (await EdgeAsync(edge)).Properties);

    public async Task<bool> HasIndexAsync(IndexDefinition index) =>
        (await view.ListIndexesAsync(cancellation)).Any(status => status.Definition == index && status.BuiltTo is null);

    /// <summary>Reads the first entries of an index, in one direction, whose values lie beyond a given one.</summary>
    public ValueTask<ElementId[]> ListIndexAsync(
        IndexDefinition index, PropertyCondition? condition, bool isDescending, PropertyValue? beyond, int limit)
    {
        cancellation.ThrowIfCancellationRequested();
        return view.Reader.ReadAsync(
            view.OpenIndex(index), (scan, token) => scan.ReadAsync(condition, isDescending, beyond, limit, token),
            static ids => sizeof(ulong) * ids.Length, cancellation);
    }

    public NeighbourRange FirstPage(ElementId node, EdgeDirection direction, string? type) => new(node, direction, type, default, PageSize);

    /// <inheritdoc cref="GraphView.ListNeighboursAsync"/>
    public async ValueTask<(NeighboursAnswer Page, NeighbourRange? Next)> ListNeighboursAsync(NeighbourRange range)
    {
        (NeighboursAnswer page, NeighbourRange? next) = await view.ListNeighboursAsync(range, options, cancellation);
        Budget.Read(page.Neighbours.Length);
        return (page, next);
    }

    /// <summary>Counts the nodes with a label; for null, all nodes without the hidden label. Reads no node.</summary>
    public async ValueTask<long> CountNodesAsync(string? label) => ((CountAnswer)await AskAsync(new CountNodes(label))).Count
        - (label is null && options.HiddenLabel is { } hidden ? await CountNodesAsync(hidden) : 0);

    /// <summary>Counts the nodes with a label; for null, all nodes that are not hidden.</summary>
    public async ValueTask<long> CountVisibleNodesAsync(string? label)
    {
        long count = await CountNodesAsync(label);
        ElementsAnswer page = new([], More: true);
        while (page.More && label is null && options.HiddenLabel is { } hidden)
        {
            page = (ElementsAnswer)await AskAsync(new FindByLabel(hidden, page.Elements.LastOrDefault(), PageSize));
            foreach (ElementId id in page.Elements)
            {
                count += options.Hides(await NodeAsync(id)) ? 0 : 1;
            }
        }

        return count;
    }

    public ValueTask<GraphAnswer> AskAsync(GraphQuery query)
    {
        cancellation.ThrowIfCancellationRequested();
        return view.AskAsync(query, cancellation);
    }

    /// <summary>Reads a page of nodes, starting at an id.</summary>
    public async ValueTask<NodePage> ListNodesAsync(ElementId first)
    {
        cancellation.ThrowIfCancellationRequested();
        NodePage page = await view.ListNodesAsync(first, new ElementId(ulong.MaxValue), options.PageSize, cancellation);
        Budget.Read(page.Nodes.Length);
        return page;
    }

    /// <summary>
    /// Invokes a callback for each edge of a node that the step follows, in id order. Returns false if the callback stopped early by
    /// returning false.
    /// </summary>
    public async ValueTask<bool> FollowAsync(ElementId node, EdgeStep step, Func<Neighbour, ValueTask<bool>> onEdge)
    {
        NeighbourRange? next = FirstPage(node, step.Direction, step.Type);
        while (next is { } range)
        {
            (NeighboursAnswer page, next) = await ListNeighboursAsync(range);
            foreach (Neighbour neighbour in page.Neighbours)
            {
                if (await FollowsAsync(step, neighbour.Edge) && !await onEdge(neighbour))
                {
                    return false;
                }
            }
        }

        return true;
    }

    public void ThrowIfCancelled() => cancellation.ThrowIfCancellationRequested();

    /// <summary>Whether an element is a node with <see cref="QueryOptions.HiddenLabel"/>, or a self-loop of such a node.</summary>
    private async ValueTask<bool> IsHiddenAsync(GraphElement element) => element.Edge is { } edge
        ? options.HiddenLabel is not null && edge.From == edge.To && options.IsHiddenLoop(edge) && options.Hides(await NodeAsync(edge.From))
        : options.Hides(element.Node!);

    private GraphStoreException Missing(string kind, ElementId id) =>
        new($"{kind} {id} is referred to and does not exist at entry {view.Index}: verify the store");
}
