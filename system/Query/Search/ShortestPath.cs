// Breadth-first, expanding nodes in the order they were reached and edges in id order. Among several shortest paths, the result therefore
// has the smallest start node and the smallest edges, and equals the first result of AllPaths.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Finds a path with the fewest edges. Used once.</summary>
internal sealed class ShortestPath(ElementReader reader, EdgeStep step)
{
    // The edge and predecessor by which each node was reached; null for start nodes.
    private readonly Dictionary<ElementId, (ElementId From, ElementId Edge)?> _reached = [];
    private List<ElementId> _next = [];
    private ElementId? _end;

    /// <summary>Returns the path, or null if there is none.</summary>
    public async Task<NodePath?> FindAsync(IReadOnlyList<ElementId> starts)
    {
        foreach (ElementId start in starts)
        {
            reader.Budget.ReserveSpare(SearchBudget.EntryBytes);
            _reached.Add(start, null);
            if (step.To!.IsMetBy(new GraphElement(await reader.NodeAsync(start), null)))
            {
                return new NodePath([start], []);
            }
        }

        reader.Budget.Remember((long)starts.Count * SearchBudget.EntryBytes);
        IReadOnlyList<ElementId> level = starts;
        for (int depth = 1; depth <= step.Depth && level.Count > 0; depth++)
        {
            _next = [];
            foreach (ElementId node in level)
            {
                if (!await reader.FollowAsync(node, step, edge => ReachAsync(node, edge)))
                {
                    return PathTo(_end!.Value);
                }
            }

            level = _next;
        }

        return null;
    }

    private async ValueTask<bool> ReachAsync(ElementId from, Neighbour edge)
    {
        if (!_reached.TryAdd(edge.Node, (from, edge.Edge)))
        {
            return true;
        }

        reader.Budget.ReserveSpare(SearchBudget.EntryBytes / 2);
        reader.Budget.Remember(SearchBudget.EntryBytes);
        var node = new GraphElement(await reader.NodeAsync(edge.Node), null);
        if (step.To!.IsMetBy(node))
        {
            _end = edge.Node;
            return false;
        }

        if (step.Through?.IsMetBy(node) != false)
        {
            _next.Add(edge.Node);
        }

        return true;
    }

    private NodePath PathTo(ElementId end)
    {
        var nodes = new List<ElementId> { end };
        var edges = new List<ElementId>();
        while (_reached[nodes[^1]] is { } link)
        {
            nodes.Add(link.From);
            edges.Add(link.Edge);
        }

        nodes.Reverse();
        edges.Reverse();
        return new NodePath(nodes, edges);
    }
}
