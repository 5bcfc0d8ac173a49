using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The start node of a traversal does not exist in the snapshot.</summary>
public sealed class NodeNotFoundException(ElementId node, ulong index)
    : Exception($"there is no node {node} in the graph at entry {index}: it was deleted, or not yet created")
{
    /// <summary>The requested node.</summary>
    public ElementId Node { get; } = node;
}
