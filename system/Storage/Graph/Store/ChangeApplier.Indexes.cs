namespace SimGraph.Storage.Graph;

/// <summary>Defines and drops indexes.</summary>
internal sealed partial class ChangeApplier
{
    private bool _hasAllNodes;
    private bool _hasAllEdges;

    private async ValueTask<GraphError> DefineAsync(IndexDefinition index, CancellationToken cancellation)
    {
        if (changes.Indexes.Has(index))
        {
            return GraphError.IndexExists;
        }

        long elements = index.Target == ElementKind.Node ? _before.Nodes + changes.NodesDelta : _before.Edges + changes.EdgesDelta;
        if (changes.Indexes.Count == GraphLimits.IndexesMax || !TryAddSideEffects(elements))
        {
            return GraphError.TooLarge;
        }

        foreach (PendingElement element in await FindAllAsync(index.Target, cancellation))
        {
            if (element.Exists)
            {
                await changes.LoadAsync(element, cancellation);
                if (!TryIndex(element, index))
                {
                    return GraphError.TooLarge;
                }
            }
        }

        changes.Indexes = changes.Indexes.With(index);
        return GraphError.None;
    }

    private async ValueTask<IEnumerable<PendingElement>> FindAllAsync(ElementKind kind, CancellationToken cancellation)
    {
        bool isNode = kind == ElementKind.Node;
        if (!(isNode ? _hasAllNodes : _hasAllEdges))
        {
            await _loader.AddAllAsync(isNode ? KeySpace.Node : KeySpace.Edge, cancellation);
            _hasAllNodes |= isNode;
            _hasAllEdges |= !isNode;
        }

        return isNode ? changes.Nodes : changes.Edges;
    }

    /// <summary>Counts the value that an element adds to a new index. Returns false if the index or the command cannot take it.</summary>
    private bool TryIndex(PendingElement element, IndexDefinition index)
    {
        PropertyMap properties = element.Properties(names);
        if (!properties.TryGet(index.Key, out PropertyValue value))
        {
            return true;
        }

        // The tree does not have the new index yet, so a later upsert would not find the node there.
        if (index.Target == ElementKind.Node)
        {
            _candidates?.Add(element.Id, properties);
        }

        return IndexDefinition.Accepts(value) && TryRewrite(value.EncodedBytes);
    }

    private GraphError Drop(IndexDefinition index)
    {
        if (!changes.Indexes.Has(index))
        {
            return GraphError.NoSuchIndex;
        }

        changes.Indexes = changes.Indexes.Without(index);
        return GraphError.None;
    }

    private bool IndexAccepts(ElementKind target, string key, PropertyValue? value) =>
        value is not { } present || IndexDefinition.Accepts(present) || !changes.Indexes.Has(new IndexDefinition(target, key));
}
