namespace SimGraph.Storage.Graph;

/// <summary>A node that a command touches: its stored state, and its state after the command's changes so far.</summary>
internal sealed class PendingNode(ElementId id)
{
    private GraphNode? _node;

    public ElementId Id { get; } = id;

    /// <summary>True if the node is in the tree.</summary>
    public bool IsStored { get; private init; }

    public ReadOnlyMemory<byte> StoredValue { get; private init; }

    /// <summary>The stored node; null if it is not in the tree or has not been decoded.</summary>
    public GraphNode? Before { get; private set; }

    public bool Exists { get; private set; }

    /// <summary>True if the command created, changed or deleted the node.</summary>
    public bool IsChanged { get; private set; }

    /// <summary>The node's edges in the tree. Loaded only for a node that the command deletes; otherwise null.</summary>
    public List<PendingEdge>? StoredEdges { get; set; }

    /// <summary>Edges that the command created at this node; null if there are none.</summary>
    public List<PendingEdge>? CreatedEdges { get; private set; }

    public static PendingNode Stored(ElementId id, ReadOnlyMemory<byte> value) => new(id)
    {
        IsStored = true,
        StoredValue = value,
        Exists = true,
    };

    /// <summary>The current node. Valid only if the node exists.</summary>
    public GraphNode Current(NameTable names) => _node ??= Before = ElementRecord.ReadNode(Id, StoredValue.Span, names);

    public void Replace(GraphNode node)
    {
        _node = node;
        Exists = true;
        IsChanged = true;
    }

    public void Delete(NameTable names)
    {
        // Decode the node first: its index entries must be known in order to remove them.
        Current(names);
        Exists = false;
        IsChanged = true;
    }

    public void Add(PendingEdge created) => (CreatedEdges ??= []).Add(created);
}
