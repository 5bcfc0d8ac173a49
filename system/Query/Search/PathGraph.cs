using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>An in-memory copy of the subgraph that paths of a bounded length can use.</summary>
internal sealed class PathGraph
{
    private readonly ElementReader _reader;
    private readonly EdgeStep _step;
    private readonly Dictionary<ElementId, PathNode> _nodes = [];
    private readonly Queue<PathNode> _ends = [];
    private List<PathNode> _next = [];

    private PathGraph(ElementReader reader, EdgeStep step)
    {
        _reader = reader;
        _step = step;
    }

    public List<PathNode> Starts { get; } = [];

    public int Count => _nodes.Count;

    /// <summary>Reads the subgraph reachable from the start nodes, and computes each node's distance to the nearest end node.</summary>
    public static async Task<PathGraph> ReadAsync(ElementReader reader, EdgeStep step, IReadOnlyList<ElementId> starts)
    {
        var graph = new PathGraph(reader, step);
        foreach (ElementId start in starts)
        {
            graph.Starts.Add(await graph.AddAsync(start));
        }

        List<PathNode> level = graph.Starts;
        for (int depth = 1; depth <= step.Depth && level.Count > 0; depth++)
        {
            graph._next = [];
            foreach (PathNode node in level)
            {
                await reader.FollowAsync(node.Id, step, edge => graph.ConnectAsync(node, edge));
            }

            level = graph._next;
        }

        graph.Measure();
        return graph;
    }

    private async ValueTask<PathNode> AddAsync(ElementId id)
    {
        var element = new GraphElement(await _reader.NodeAsync(id), null);
        var node = new PathNode(id, _step.To!.IsMetBy(element), _step.Through?.IsMetBy(element) != false);
        _reader.Budget.Remember(4 * SearchBudget.EntryBytes);
        _nodes.Add(id, node);
        if (node.IsEnd)
        {
            node.Distance = 0;
            _ends.Enqueue(node);
        }

        return node;
    }

    private async ValueTask<bool> ConnectAsync(PathNode from, Neighbour edge)
    {
        if (!_nodes.TryGetValue(edge.Node, out PathNode? to))
        {
            to = await AddAsync(edge.Node);
            if (to.IsPassable)
            {
                _next.Add(to);
            }
        }

        _reader.Budget.Remember(SearchBudget.EntryBytes);
        from.Edges.Add((edge.Edge, to));
        to.Sources.Add(from);
        return true;
    }

    /// <summary>Computes the distances by a backward breadth-first search from all end nodes.</summary>
    private void Measure()
    {
        while (_ends.TryDequeue(out PathNode? node))
        {
            _reader.ThrowIfCancelled();
            foreach (PathNode source in node.IsEnd || node.IsPassable ? node.Sources : [])
            {
                if (source.Distance is null)
                {
                    source.Distance = node.Distance + 1;
                    _ends.Enqueue(source);
                }
            }
        }
    }
}
