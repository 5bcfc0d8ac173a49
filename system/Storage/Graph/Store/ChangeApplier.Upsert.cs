namespace SimGraph.Storage.Graph;

/// <summary>Applies upserts, which see the effects of earlier operations of their command.</summary>
internal sealed partial class ChangeApplier
{
    // Null until the first upsert of a command.
    private PendingNodeIndex? _nodesByKey;

    private GraphError Upsert(UpsertNode upsert, ElementId newId, out OperationResult result)
    {
        result = OperationResult.OfElement(newId);
        if (!changes.Indexes.HasComplete(new IndexDefinition(ElementKind.Node, upsert.Key)))
        {
            return GraphError.NoSuchIndex;
        }

        _nodesByKey ??= new PendingNodeIndex(changes, names);
        IReadOnlyCollection<PendingNode> candidates = _nodesByKey.Find(upsert.Key, upsert.Value);
        if (!TryAddSideEffects(candidates.Count))
        {
            return GraphError.TooLarge;
        }

        switch (candidates.Where(node => upsert.Label is null || node.Current(names).Labels.Contains(upsert.Label)).ToArray())
        {
            case []:
                CreateNode create = upsert.ToCreateNode();
                return create.Properties.IsWithinLimits ? Create(create, newId) : GraphError.TooLarge;
            case [PendingNode match]:
                result = OperationResult.OfUpdated(match.Id);
                return SetAll(match, upsert.Properties);
            default:
                return GraphError.NotUnique;
        }
    }

    private GraphError SetAll(PendingNode node, PropertyMap properties)
    {
        GraphError error = GraphError.None;
        for (int i = 0; i < properties.Count && error == GraphError.None; i++)
        {
            error = Replace(node, properties.KeyAt(i), properties.ValueAt(i));
        }

        return error;
    }

    private void TrackKeys(GraphOperation operation, OperationResult result)
    {
        if (_nodesByKey is null)
        {
            return;
        }

        ElementReference? changed = operation is CreateNode or UpsertNode ? result.Element : operation.NodeReference;
        if (changed is { } reference && FindNode(reference) is { } node)
        {
            _nodesByKey.Update(node);
        }
    }
}
