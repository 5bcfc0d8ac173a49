namespace SimGraph.Storage.Graph;

/// <summary>A node that a command touches: its stored state, and its state after the command's changes so far.</summary>
internal sealed class PendingNode(ElementId id, bool isStored) : PendingElement(id, isStored)
{
    private GraphNode? _before;
    private GraphNode? _current;

    // No limit of a command bounds the stored labels of its nodes, so an unloaded node keeps only the difference.
    private (string[] Added, string[] Removed)? _savedLabels;
    private bool _isRelabelled;

    public override KeySpace Space => KeySpace.Node;

    /// <summary>False if the node certainly has the same labels after the command as before it.</summary>
    public bool MayChangeLabels => IsStored != Exists || _isRelabelled;

    /// <summary>Edges that the command created at this node; null if there are none.</summary>
    public List<PendingEdge>? CreatedEdges { get; private set; }

    /// <summary>The stored node; null if the command created it. Valid only while the node is loaded.</summary>
    public GraphNode? Before(NameTable names) => IsStored ? _before ??= ElementRecord.ReadNode(Id, StoredValue, names) : null;

    /// <summary>The current node. Valid only while the node exists and is loaded.</summary>
    public GraphNode Current(NameTable names) => _current ??= WithSavedChanges(Before(names)!, names);

    public override PropertyMap Properties(NameTable names) => Current(names).Properties;

    public void Replace(GraphNode node)
    {
        _isRelabelled |= !ReferenceEquals(_current?.Labels, node.Labels);
        _current = node;
        MarkWritten();
    }

    public void Add(PendingEdge created) => (CreatedEdges ??= []).Add(created);

    protected override void ForgetContent()
    {
        if (_isRelabelled && _before is { Labels: var before } && _current is { Labels: var current })
        {
            _savedLabels = ([.. current.Where(label => !before.Contains(label))], [.. before.Where(label => !current.Contains(label))]);
        }

        (_before, _current) = (null, null);
    }

    private GraphNode WithSavedChanges(GraphNode stored, NameTable names)
    {
        if (ReadSavedProperties(names) is not { } properties)
        {
            return stored;
        }

        LabelSet labels = _savedLabels is var (added, removed)
            ? LabelSet.Of([.. stored.Labels.Except(removed, StringComparer.Ordinal), .. added])
            : stored.Labels;
        return new GraphNode(Id, labels, properties);
    }
}
