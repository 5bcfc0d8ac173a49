using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A node of a <see cref="PathGraph"/>, with its edges.</summary>
/// <param name="id">The id of the node.</param>
/// <param name="isEnd">Whether paths may end here.</param>
/// <param name="isPassable">Whether paths may continue from here.</param>
internal sealed class PathNode(ElementId id, bool isEnd, bool isPassable)
{
    public ElementId Id { get; } = id;

    public bool IsEnd { get; } = isEnd;

    public bool IsPassable { get; } = isPassable;

    /// <summary>The edges that can be followed from here, in the order of their ids.</summary>
    public List<(ElementId Edge, PathNode To)> Edges { get; } = [];

    /// <summary>The nodes that have an edge to this one.</summary>
    public List<PathNode> Sources { get; } = [];

    /// <summary>The minimum number of edges to an end node; null if none is reachable.</summary>
    public int? Distance { get; set; }

    /// <summary>True while the current path contains this node.</summary>
    public bool IsOnPath { get; set; }
}
