using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>An in-memory copy of the subgraph that paths of up to some length can use. It grows from both ends.</summary>
internal sealed class PathGraph
{
    private readonly ElementReader _reader;
    private readonly PathEnds _sides;
    private readonly Dictionary<ElementId, PathNode> _nodes = [];
    private readonly List<PathNode> _ends = [];
    private readonly List<PathNode> _measured = [];

    // The nodes that are not yet known to be start nodes, end nodes or neither.
    private readonly Queue<PathNode> _new = [];
    private bool _haveSidesMet;

    public PathGraph(ElementReader reader, ElementFilter start, EdgeStep step)
    {
        _reader = reader;
        _sides = new PathEnds(reader, start, step, Connect);
    }

    /// <summary>The start nodes, in the order of their ids.</summary>
    public SortedSet<PathNode> Starts { get; } = new(Comparer<PathNode>.Create(static (left, right) => left.Id.CompareTo(right.Id)));

    /// <summary>
    /// Reads the edges of all paths of a length, and computes each node's distance to the nearest end node. Lengths must ascend from 0.
    /// Returns false if it is certain that no path is that long.
    /// </summary>
    public async Task<bool> GrowAsync(int length)
    {
        if (length == 0)
        {
            (await _sides.BeginAsync()).Level.ForEach(origin => NodeOf(origin));
        }
        else if (_sides.IsExhausted)
        {
            return length < _measured.Count;
        }

        while (_sides.Length < length && !_sides.IsExhausted)
        {
            await _sides.AdvanceAsync();
        }

        while (_new.TryDequeue(out PathNode? node))
        {
            await ClassifyAsync(node);
        }

        if (_haveSidesMet)
        {
            await MeasureAsync();
        }

        return true;
    }

    private PathNode NodeOf(ElementId id)
    {
        if (!_nodes.TryGetValue(id, out PathNode? node))
        {
            _reader.Budget.Remember(4 * SearchBudget.EntryBytes);
            _nodes.Add(id, node = new PathNode(id));
            _new.Enqueue(node);
        }

        return node;
    }

    private void Connect(PathSide side, ElementId fromId, ElementId edge, ElementId toId)
    {
        _reader.Budget.Remember(SearchBudget.EntryBytes);
        (PathNode from, PathNode to) = (NodeOf(fromId), NodeOf(toId));
        from.Edges.Add((edge, to));
        to.Sources.Add(from);
        Reach(side == _sides.Forward ? to : from, side);
    }

    private void Reach(PathNode node, PathSide side)
    {
        node.IsReachedForward |= side == _sides.Forward;
        node.IsReachedBackward |= side == _sides.Backward;
        _haveSidesMet |= node.IsReachedForward && node.IsReachedBackward;
    }

    private async ValueTask ClassifyAsync(PathNode node)
    {
        if (await _sides.Forward.DistanceAsync(node.Id) == 0)
        {
            Starts.Add(node);
            Reach(node, _sides.Forward);
        }

        if (await _sides.Backward.DistanceAsync(node.Id) == 0)
        {
            node.IsEnd = true;
            _ends.Add(node);
            Reach(node, _sides.Backward);
        }
    }

    /// <summary>Computes the distances by a backward breadth-first search from all end nodes.</summary>
    private async Task MeasureAsync()
    {
        _measured.ForEach(static node => node.Distance = null);
        _measured.Clear();
        _measured.AddRange(_ends);
        _ends.ForEach(static node => node.Distance = 0);
        for (int i = 0; i < _measured.Count; i++)
        {
            _reader.ThrowIfCancelled();
            PathNode node = _measured[i];
            node.SortEdges();
            if (node is { IsPassable: null, Sources.Count: > 0, Edges.Count: > 0 })
            {
                node.IsPassable = await _sides.Forward.IsPassableAsync(node.Id);
            }

            foreach (PathNode source in node.IsEnd || node.IsPassable == true ? node.Sources : [])
            {
                if (source.Distance is null)
                {
                    source.Distance = node.Distance + 1;
                    _measured.Add(source);
                }
            }
        }
    }
}
