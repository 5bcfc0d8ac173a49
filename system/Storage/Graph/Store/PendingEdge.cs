namespace SimGraph.Storage.Graph;

/// <summary>An edge that a command touches: its stored state, and its state after the command's changes so far.</summary>
internal sealed class PendingEdge(ElementId id)
{
    private GraphEdge? _edge;

    public ElementId Id { get; } = id;

    /// <summary>True if the edge is in the tree.</summary>
    public bool IsStored { get; private init; }

    public ReadOnlyMemory<byte> StoredValue { get; private init; }

    /// <summary>The stored edge; null if it is not in the tree or has not been decoded.</summary>
    public GraphEdge? Before { get; private set; }

    public bool Exists { get; private set; }

    /// <summary>True if the command created, changed or deleted the edge.</summary>
    public bool IsChanged { get; private set; }

    /// <summary>True if the edge was loaded for a node that the command deletes, or for a new index.</summary>
    public bool IsCountedAsSideEffect { get; set; }

    public static PendingEdge Stored(ElementId id, ReadOnlyMemory<byte> value) => new(id)
    {
        IsStored = true,
        StoredValue = value,
        Exists = true,
    };

    /// <summary>The current edge, or its last state before deletion. Valid only if the edge exists or existed.</summary>
    public GraphEdge Current(NameTable names) => _edge ??= Before = ElementRecord.ReadEdge(Id, StoredValue.Span, names);

    public void Replace(GraphEdge edge)
    {
        _edge = edge;
        Exists = true;
        IsChanged = true;
    }

    public void Delete(NameTable names)
    {
        Current(names);
        Exists = false;
        IsChanged = true;
    }
}
