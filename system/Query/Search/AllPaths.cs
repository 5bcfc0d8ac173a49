// Iterative deepening, so that shorter paths come first, and a limit spares the reads that longer ones need. PathGraph has each node's
// distance to the nearest end node, so a path is pruned as soon as it cannot reach one within the remaining length.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Finds all simple paths (no repeated nodes). Used once.</summary>
internal sealed class AllPaths(ElementReader reader, ElementFilter starts, EdgeStep step)
{
    private readonly List<PathNode> _nodes = [];
    private readonly List<ElementId> _edges = [];

    // For each node on the path, the index of the next edge to try.
    private readonly List<int> _positions = [];

    /// <summary>
    /// Invokes a callback for each path until it returns false. Paths are ordered by length, then by start node and edges.
    /// </summary>
    public async Task ReadAsync(Func<NodePath, ValueTask<bool>> onPath)
    {
        var graph = new PathGraph(reader, starts, step);
        for (int length = 0; length <= step.Depth && await graph.GrowAsync(length); length++)
        {
            foreach (PathNode start in graph.Starts)
            {
                if (start.Distance <= length && !await WalkAsync(start, length, onPath))
                {
                    return;
                }
            }
        }
    }

    private async Task<bool> WalkAsync(PathNode start, int length, Func<NodePath, ValueTask<bool>> onPath)
    {
        Enter(start);
        while (_nodes.Count > 0)
        {
            int left = length - _edges.Count;
            if (left == 0 && _nodes[^1].IsEnd && !await onPath(new NodePath([.. _nodes.Select(static node => node.Id)], [.. _edges])))
            {
                return false;
            }

            if (left > 0 && FindEdge(left - 1) is var (edge, to))
            {
                _edges.Add(edge);
                Enter(to);
            }
            else
            {
                Leave();
            }
        }

        return true;
    }

    /// <summary>Finds the next edge from which an end node is reachable within <paramref name="left"/> more edges.</summary>
    private (ElementId Edge, PathNode To)? FindEdge(int left)
    {
        List<(ElementId Edge, PathNode To)> edges = _nodes[^1].Edges;
        while (_positions[^1] < edges.Count)
        {
            (ElementId Edge, PathNode To) next = edges[_positions[^1]++];
            if (!next.To.IsOnPath && next.To.Distance <= left && (left == 0 || next.To.IsPassable == true))
            {
                return next;
            }
        }

        return null;
    }

    private void Enter(PathNode node)
    {
        reader.ThrowIfCancelled();
        reader.Budget.Read();
        node.IsOnPath = true;
        _nodes.Add(node);
        _positions.Add(0);
    }

    private void Leave()
    {
        _nodes[^1].IsOnPath = false;
        _nodes.RemoveAt(_nodes.Count - 1);
        _positions.RemoveAt(_positions.Count - 1);
        if (_edges.Count > 0)
        {
            _edges.RemoveAt(_edges.Count - 1);
        }
    }
}
