using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A node of a <see cref="PathGraph"/>, with its edges.</summary>
internal sealed class PathNode(ElementId id)
{
    private int _sorted;

    public ElementId Id { get; } = id;

    /// <summary>Whether paths may end here.</summary>
    public bool IsEnd { get; set; }

    /// <summary>Whether paths may continue from here; null until a path could.</summary>
    public bool? IsPassable { get; set; }

    public bool IsReachedForward { get; set; }

    public bool IsReachedBackward { get; set; }

    /// <summary>The known edges that can be followed from here.</summary>
    public List<(ElementId Edge, PathNode To)> Edges { get; private set; } = [];

    /// <summary>The nodes that have a known edge to this one.</summary>
    public List<PathNode> Sources { get; } = [];

    /// <summary>The minimum number of known edges to an end node; null if none is reachable.</summary>
    public int? Distance { get; set; }

    /// <summary>True while the current path contains this node.</summary>
    public bool IsOnPath { get; set; }

    /// <summary>Orders the edges by id. An edge that both sides have read remains once.</summary>
    public void SortEdges()
    {
        if (_sorted < Edges.Count)
        {
            Edges = [.. Edges.DistinctBy(static edge => edge.Edge).OrderBy(static edge => edge.Edge)];
            _sorted = Edges.Count;
        }
    }
}
