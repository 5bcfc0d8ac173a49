using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Reads elements from one snapshot for one search, within its budget.</summary>
internal sealed class ElementReader(GraphView view, QueryOptions options, CancellationToken cancellation)
{
    public SearchBudget Budget { get; } = new(options, view.Reader.Memory);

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

    /// <summary>Reads a node that must exist because an edge, an index or an earlier page refers to it.</summary>
    public async ValueTask<GraphNode> NodeAsync(ElementId id) =>
        (await FindAsync(ElementKind.Node, id))?.Node ?? throw Missing("node", id);

    /// <summary>Reads an edge that must exist because its node refers to it.</summary>
    public async ValueTask<GraphEdge> EdgeAsync(ElementId id) =>
        (await FindAsync(ElementKind.Edge, id))?.Edge ?? throw Missing("edge", id);

    /// <summary>Whether an element is a node with <see cref="QueryOptions.HiddenLabel"/>, or a self-loop of such a node.</summary>
    public async ValueTask<bool> IsHiddenAsync(GraphElement element) => element.Edge is { } edge
        ? options.HiddenLabel is not null && edge.From == edge.To && options.Hides(await NodeAsync(edge.From))
        : options.Hides(element.Node!);

    /// <summary>Counts the nodes with a label; for null, all nodes that are not hidden.</summary>
    public async ValueTask<long> CountNodesAsync(string? label) => ((CountAnswer)await AskAsync(new CountNodes(label))).Count
        - (label is null && options.HiddenLabel is { } hidden ? await CountNodesAsync(hidden) : 0);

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
        ElementId after = default;
        bool more = true;
        while (more)
        {
            if (await AskAsync(new Neighbours(node, step.Direction, step.Type, after, options.PageSize)) is not NeighboursAnswer page)
            {
                throw Missing("node", node);
            }

            Budget.Read(page.Neighbours.Length);
            foreach (Neighbour neighbour in page.Neighbours)
            {
                bool isFollowed = step.Properties.IsEmpty
                    || ElementFilter.AreMetBy(step.Properties, (await EdgeAsync(neighbour.Edge)).Properties);
                if (isFollowed && !await onEdge(neighbour))
                {
                    return false;
                }
            }

            more = page.More;
            after = more ? page.Neighbours[^1].Edge : after;
        }

        return true;
    }

    public void ThrowIfCancelled() => cancellation.ThrowIfCancellationRequested();

    private GraphStoreException Missing(string kind, ElementId id) =>
        new($"{kind} {id} is referred to and does not exist at entry {view.Index}: verify the store");
}
