namespace SimGraph.Storage.Graph;

/// <summary>Applies upserts, which see the effects of earlier operations of their command.</summary>
internal sealed partial class ChangeApplier
{
    // Null if the command has no upsert.
    private UpsertCandidates? _candidates;

    private async ValueTask<(GraphError Error, OperationResult Result)> UpsertAsync(
        UpsertNode upsert, ElementId newId, CancellationToken cancellation)
    {
        if (!changes.Indexes.HasComplete(new IndexDefinition(ElementKind.Node, upsert.Key)))
        {
            return (GraphError.NoSuchIndex, default);
        }

        switch (await FindMatchesAsync(upsert, cancellation))
        {
            case null:
                return (GraphError.TooLarge, default);
            case []:
                CreateNode create = upsert.ToCreateNode();
                return (create.Properties.IsWithinLimits ? Create(create, newId) : GraphError.TooLarge, OperationResult.OfElement(newId));
            case [PendingNode match]:
                await changes.LoadAsync(match, cancellation);
                return (SetAll(match, upsert.Properties), OperationResult.OfUpdated(match.Id));
            default:
                return (GraphError.NotUnique, default);
        }
    }

    /// <summary>The nodes with the key value and the label; null if too many nodes have the key value.</summary>
    private async ValueTask<List<PendingNode>?> FindMatchesAsync(UpsertNode upsert, CancellationToken cancellation)
    {
        UpsertCandidates.Entry candidates = _candidates!.Of(upsert);
        if (!candidates.HasStoredNodes)
        {
            // An operation changes at most one node, so with this many candidates, those that are unchanged exceed the limit.
            int enough = limits.SideEffectsMax + _results.Length;
            await _loader.AddMatchesAsync(upsert, candidates.Nodes, enough, cancellation);
            candidates.HasStoredNodes = true;
        }

        List<PendingNode> matches = [];
        foreach (ElementId id in candidates.Nodes.ToArray())
        {
            var node = (PendingNode?)await changes.FindAsync(KeySpace.Node, id, cancellation);
            UpsertCandidates.Traits? traits = node is { Exists: true } ? await TraitsAsync(node, cancellation) : null;
            if (traits is null || !traits.KeyValues.Contains(candidates))
            {
                candidates.Nodes.Remove(id);
            }
            else if (!TryAddSideEffects(1))
            {
                return null;
            }
            else if (upsert.Label is null || traits.Labels.Contains(upsert.Label))
            {
                matches.Add(node!);
            }
        }

        return matches;
    }

    private async ValueTask<UpsertCandidates.Traits> TraitsAsync(PendingNode node, CancellationToken cancellation)
    {
        if (_candidates!.FindTraits(node.Id) is { } known)
        {
            return known;
        }

        await changes.LoadAsync(node, cancellation);
        return _candidates.Examine(node.Current(names));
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

    /// <summary>Makes the node of the operation that has just been applied, which is still loaded, visible to later upserts.</summary>
    private void TrackKeys(GraphOperation operation, OperationResult result)
    {
        if (_candidates is null || operation is CreateEdge)
        {
            return;
        }

        ElementReference? changed = operation is CreateNode or UpsertNode ? result.Element : operation.NodeReference;
        if (changed is { } reference && FindNode(reference) is { } node)
        {
            _candidates.Add(node.Id, node.Properties(names));
        }
    }
}
