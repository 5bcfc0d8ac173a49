using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Reads elements of one state for one search, within its budget.</summary>
internal sealed class ElementReader(GraphView view, QueryOptions options, CancellationToken cancellation)
{
    /// <summary>What the search may still read and remember.</summary>
    public SearchBudget Budget { get; } = new(options);

    /// <summary>More elements than these are not collected.</summary>
    public int CollectedMax => options.VisitedMax;

    /// <summary>Elements that are read at a time.</summary>
    public int PageSize => options.PageSize;

    /// <summary>An element; null when it is not there.</summary>
    public async ValueTask<GraphElement?> FindAsync(ElementKind kind, ElementId id)
    {
        Budget.Read();
        GraphElement found = kind == ElementKind.Node
            ? new GraphElement(((NodeAnswer)await AskAsync(new GetNode(id))).Node, null)
            : new GraphElement(null, ((EdgeAnswer)await AskAsync(new GetEdge(id))).Edge);
        return found is { Node: null, Edge: null } ? null : found;
    }

    /// <summary>A node of which an edge, an index or a page before has told.</summary>
    public async ValueTask<GraphNode> NodeAsync(ElementId id) =>
        (await FindAsync(ElementKind.Node, id))?.Node ?? throw Missing("node", id);

    /// <summary>An edge of which its node has told.</summary>
    public async ValueTask<GraphEdge> EdgeAsync(ElementId id) =>
        (await FindAsync(ElementKind.Edge, id))?.Edge ?? throw Missing("edge", id);

    /// <summary>Whether an element is a node with <see cref="QueryOptions.HiddenLabel"/>, or a loop of one.</summary>
    public async ValueTask<bool> IsHiddenAsync(GraphElement element) => element.Edge is { } edge
        ? options.HiddenLabel is not null && edge.From == edge.To && options.Hides(await NodeAsync(edge.From))
        : options.Hides(element.Node!);

    /// <summary>Counts the nodes with a label; for null, all that are not hidden.</summary>
    public async ValueTask<long> CountNodesAsync(string? label) => ((CountAnswer)await AskAsync(new CountNodes(label))).Count
        - (label is null && options.HiddenLabel is { } hidden ? await CountNodesAsync(hidden) : 0);

    /// <summary>Answers a question.</summary>
    public ValueTask<GraphAnswer> AskAsync(GraphQuery query)
    {
        cancellation.ThrowIfCancellationRequested();
        return view.AskAsync(query, cancellation);
    }

    /// <summary>A page of all nodes, from an id on.</summary>
    public async ValueTask<NodePage> ListNodesAsync(ElementId first)
    {
        cancellation.ThrowIfCancellationRequested();
        NodePage page = await view.ListNodesAsync(first, new ElementId(ulong.MaxValue), options.PageSize, cancellation);
        Budget.Read(page.Nodes.Length);
        return page;
    }

    /// <summary>
    /// Calls a function with each edge of a node that a step follows, in the order of their ids, until it returns false. Returns whether
    /// it never did.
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

    /// <summary>Throws when nobody wants the answer any more.</summary>
    public void ThrowIfCancelled() => cancellation.ThrowIfCancellationRequested();

    private GraphStoreException Missing(string kind, ElementId id) =>
        new($"{kind} {id} is referred to and does not exist at entry {view.Index}: verify the store");
}
