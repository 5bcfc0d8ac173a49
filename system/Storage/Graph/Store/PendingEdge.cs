namespace SimGraph.Storage.Graph;

/// <summary>An edge that a command touches: its stored state, and its state after the command's changes so far.</summary>
internal sealed class PendingEdge(ElementId id, bool isStored) : PendingElement(id, isStored)
{
    private GraphEdge? _before;
    private GraphEdge? _current;

    public override KeySpace Space => KeySpace.Edge;

    /// <summary>The stored edge; null if the command created it. Valid only while the edge is loaded.</summary>
    public GraphEdge? Before(NameTable names) => IsStored ? _before ??= ElementRecord.ReadEdge(Id, StoredValue, names) : null;

    /// <summary>The current edge. Valid only while the edge exists and is loaded.</summary>
    public GraphEdge Current(NameTable names) =>
        _current ??= ReadSavedProperties(names) is { } saved ? Before(names)! with { Properties = saved } : Before(names)!;

    public override PropertyMap Properties(NameTable names) => Current(names).Properties;

    public void Replace(GraphEdge edge)
    {
        _current = edge;
        MarkWritten();
    }

    protected override void ForgetContent() => (_before, _current) = (null, null);
}
