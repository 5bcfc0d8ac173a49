// Applies the operations of a command to PendingChanges, which reads each element when an operation needs it. Nothing is written here, so a
// refused command and a failed read leave no effects.
//
// The outcomes, including every refusal, are part of the format of the log: all members and all later versions must compute the same.

using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Applies a command to <see cref="PendingChanges"/>.</summary>
[LongLived(RetentionReason.Data)]
internal sealed partial class ChangeApplier(LsmTree tree, PendingChanges changes, NameTable names, CommandLimits limits, IProbes probes)
{
    private readonly ChangeLoader _loader = new(tree, changes);
    private GraphCounters _before;
    private OperationResult[] _results = [];
    private long _sideEffects;
    private long _rewrittenBytes;

    public async ValueTask<GraphOutcome> ApplyAsync(
        GraphCommand command, ulong logIndex, GraphCounters before, CancellationToken cancellation)
    {
        _before = before;
        _candidates = UpsertCandidates.For(command.AsSpan());
        _hasAllNodes = false;
        _hasAllEdges = false;
        _sideEffects = 0;
        _rewrittenBytes = 0;
        OperationResult[] results = new OperationResult[command.Operations.Length];
        _results = results;
        for (int i = 0; i < results.Length; i++)
        {
            GraphOperation operation = command.Operations[i];
            (GraphError error, results[i]) = await ApplyAsync(operation, ElementId.Of(logIndex, i), cancellation);
            if (error != GraphError.None)
            {
                return GraphOutcome.Failed(error, i);
            }

            TrackKeys(operation, results[i]);
        }

        return GraphOutcome.Applied(results);
    }

    private async ValueTask<(GraphError Error, OperationResult Result)> ApplyAsync(
        GraphOperation operation, ElementId newId, CancellationToken cancellation)
    {
        if (operation is CreateEdge link)
        {
            // A new edge needs to know only that its nodes exist.
            await changes.FindAsync(KeySpace.Node, link.From.Resolve(_results), cancellation);
            await changes.FindAsync(KeySpace.Node, link.To.Resolve(_results), cancellation);
        }
        else if (operation.NodeReference is { } node)
        {
            await LoadAsync(KeySpace.Node, node, cancellation);
        }

        if (operation.EdgeReference is { } edge)
        {
            await LoadAsync(KeySpace.Edge, edge, cancellation);
        }

        return operation switch
        {
            UpsertNode upsert => await UpsertAsync(upsert, newId, cancellation),
            DeleteNode delete => (await DeleteAsync(FindNode(delete.Node), cancellation), OperationResult.None),
            DefineIndex define => (await DefineAsync(new IndexDefinition(define.Target, define.Key), cancellation), OperationResult.None),
            _ => (Apply(operation, newId, out OperationResult result), result),
        };
    }

    private async ValueTask LoadAsync(KeySpace space, ElementReference reference, CancellationToken cancellation)
    {
        if (await changes.FindAsync(space, reference.Resolve(_results), cancellation) is { Exists: true } element)
        {
            await changes.LoadAsync(element, cancellation);
        }
    }

    /// <summary>Applies an operation that affects only the elements that it names.</summary>
    private GraphError Apply(GraphOperation operation, ElementId newId, out OperationResult result)
    {
        result = OperationResult.None;
        switch (operation)
        {
            case CreateNode create:
                result = OperationResult.OfElement(newId);
                return Create(create, newId);
            case IncrementNodeProperty increment:
                return Increment(increment, FindNode(increment.Node), out result);
            case SetNodeProperty set:
                return Replace(FindNode(set.Node), set.Key, set.Value);
            case CreateEdge create:
                result = OperationResult.OfElement(newId);
                return Create(create, newId);
            case SetEdgeProperty set:
                return Replace(FindEdge(set.Edge), set.Key, set.Value);
            case CompareAndSetNodeProperty compareAndSet:
                return CompareAndSet(compareAndSet, FindNode(compareAndSet.Node));
            case RemoveNodeProperty remove:
                return Replace(FindNode(remove.Node), remove.Key, value: null);
            case RemoveEdgeProperty remove:
                return Replace(FindEdge(remove.Edge), remove.Key, value: null);
            case DeleteEdge delete:
                return Delete(FindEdge(delete.Edge));
            case AddLabel add:
                return FindNode(add.Node) is { } unlabelled
                    ? Relabel(unlabelled, unlabelled.Current(names).Labels.With(add.Label))
                    : GraphError.NoSuchNode;
            case RemoveLabel remove:
                return FindNode(remove.Node) is { } labelled
                    ? Relabel(labelled, labelled.Current(names).Labels.Without(remove.Label))
                    : GraphError.NoSuchNode;
            case DropIndex drop:
                return Drop(new IndexDefinition(drop.Target, drop.Key));
            default:
                throw new InvariantViolationException(
                    $"An operation of kind {operation.Kind} is not handled by ChangeApplier.");
        }
    }

    private PendingNode? FindNode(ElementReference reference) =>
        changes.Find(KeySpace.Node, reference.Resolve(_results)) is PendingNode { Exists: true } node ? node : null;

    private PendingEdge? FindEdge(ElementReference reference) =>
        changes.Find(KeySpace.Edge, reference.Resolve(_results)) is PendingEdge { Exists: true } edge ? edge : null;

    private GraphError Create(CreateNode create, ElementId newId)
    {
        if (!changes.Indexes.Accept(ElementKind.Node, create.Properties))
        {
            return GraphError.TooLarge;
        }

        PendingNode node = new(newId, isStored: false);
        node.Replace(new GraphNode(newId, create.Labels, create.Properties));
        changes.Add(node);
        changes.NodesDelta++;
        return GraphError.None;
    }

    private GraphError Create(CreateEdge create, ElementId newId)
    {
        if (FindNode(create.From) is not { } from || FindNode(create.To) is not { } to)
        {
            return GraphError.NoSuchNode;
        }

        if (!changes.Indexes.Accept(ElementKind.Edge, create.Properties))
        {
            return GraphError.TooLarge;
        }

        PendingEdge edge = new(newId, isStored: false);
        edge.Replace(new GraphEdge(newId, from.Id, to.Id, create.Type, create.Properties));
        changes.Add(edge);
        from.Add(edge);
        to.Add(edge);
        changes.EdgesDelta++;
        return GraphError.None;
    }

    private GraphError Increment(IncrementNodeProperty increment, PendingNode? node, out OperationResult result)
    {
        result = OperationResult.None;
        if (node is null)
        {
            return GraphError.NoSuchNode;
        }

        long before = 0;
        if (node.Current(names).Properties.TryGet(increment.Key, out PropertyValue value))
        {
            if (value.Kind != PropertyKind.Int64)
            {
                return GraphError.WrongType;
            }

            before = value.AsInt64();
        }

        long after = unchecked(before + increment.Delta);
        if (((before ^ after) & (increment.Delta ^ after)) < 0)
        {
            return GraphError.Overflow;
        }

        result = OperationResult.OfValue(after);
        return Replace(node, increment.Key, PropertyValue.From(after));
    }

    private GraphError CompareAndSet(CompareAndSetNodeProperty operation, PendingNode? node)
    {
        if (node is null)
        {
            return GraphError.NoSuchNode;
        }

        PropertyValue? actual = node.Current(names).Properties.TryGet(operation.Key, out PropertyValue value) ? value : null;
        return actual == operation.Expected ? Replace(node, operation.Key, operation.Value) : GraphError.Conflict;
    }

    /// <summary>Sets a property, or removes it if the value is null.</summary>
    private GraphError Replace(PendingNode? pending, string key, PropertyValue? value)
    {
        if (pending is null)
        {
            return GraphError.NoSuchNode;
        }

        GraphNode node = pending.Current(names);
        GraphError error = Change(ElementKind.Node, node.Properties, key, value, out PropertyMap after);
        if (error != GraphError.None || ReferenceEquals(after, node.Properties))
        {
            return error;
        }

        if (!TryRewrite(pending))
        {
            return GraphError.TooLarge;
        }

        pending.Replace(new GraphNode(node.Id, node.Labels, after));
        return GraphError.None;
    }

    /// <summary>Sets a property, or removes it if the value is null.</summary>
    private GraphError Replace(PendingEdge? pending, string key, PropertyValue? value)
    {
        if (pending is null)
        {
            return GraphError.NoSuchEdge;
        }

        GraphEdge edge = pending.Current(names);
        GraphError error = Change(ElementKind.Edge, edge.Properties, key, value, out PropertyMap after);
        if (error != GraphError.None || ReferenceEquals(after, edge.Properties))
        {
            return error;
        }

        if (!TryRewrite(pending))
        {
            return GraphError.TooLarge;
        }

        pending.Replace(new GraphEdge(edge.Id, edge.From, edge.To, edge.Type, after));
        return GraphError.None;
    }

    private GraphError Change(ElementKind target, PropertyMap before, string key, PropertyValue? value, out PropertyMap after)
    {
        after = value is { } present ? before.With(key, present) : before.Without(key);
        return ReferenceEquals(before, after) || (after.IsWithinLimits && IndexAccepts(target, key, value)) ? GraphError.None
            : GraphError.TooLarge;
    }

    private GraphError Relabel(PendingNode pending, LabelSet after)
    {
        GraphNode node = pending.Current(names);
        if (ReferenceEquals(after, node.Labels))
        {
            return GraphError.None;
        }

        if (after.Count > GraphLimits.LabelsPerNodeMax || !TryRewrite(pending))
        {
            return GraphError.TooLarge;
        }

        pending.Replace(new GraphNode(node.Id, after, node.Properties));
        return GraphError.None;
    }

    private async ValueTask<GraphError> DeleteAsync(PendingNode? node, CancellationToken cancellation)
    {
        if (node is null)
        {
            return GraphError.NoSuchNode;
        }

        long before = _sideEffects;
        if (!TryRewrite(node) || !await TryDeleteEdgesAsync(node, cancellation))
        {
            return GraphError.TooLarge;
        }

        if (_sideEffects > before)
        {
            probes.Reachable("graph.cascade-delete");
        }

        node.Delete();
        changes.NodesDelta--;
        return GraphError.None;
    }

    private async ValueTask<bool> TryDeleteEdgesAsync(PendingNode node, CancellationToken cancellation)
    {
        foreach (PendingEdge created in node.CreatedEdges ?? [])
        {
            if (!await TryDeleteWithNodeAsync(created, cancellation))
            {
                return false;
            }
        }

        if (node.Id == changes.Hub)
        {
            probes.Reachable("graph.unbounded-delete");
            return true;
        }

        return !node.IsStored
            || (await _loader.VisitEdgesAsync(node.Id, KeySpace.Outgoing, TryDeleteWithNodeAsync, cancellation)
                && await _loader.VisitEdgesAsync(node.Id, KeySpace.Incoming, TryDeleteWithNodeAsync, cancellation));
    }

    private async ValueTask<bool> TryDeleteWithNodeAsync(PendingEdge edge, CancellationToken cancellation)
    {
        // A self-loop is listed twice, and is deleted at its first occurrence.
        if (!edge.Exists)
        {
            return true;
        }

        await changes.LoadAsync(edge, cancellation);
        return TryAddSideEffects(1) && Delete(edge) == GraphError.None;
    }

    private GraphError Delete(PendingEdge? edge)
    {
        if (edge is null)
        {
            return GraphError.NoSuchEdge;
        }

        if (!TryRewrite(edge))
        {
            return GraphError.TooLarge;
        }

        edge.Delete();
        changes.EdgesDelta--;
        return GraphError.None;
    }

    /// <summary>A stored element counts once, with the size of its properties before the command.</summary>
    private bool TryRewrite(PendingElement element) =>
        TryRewrite(element.IsStored && !element.IsChanged ? element.Properties(names).EncodedBytes : 0);

    private bool TryRewrite(long bytes)
    {
        _rewrittenBytes += bytes;
        return _rewrittenBytes <= limits.RewrittenBytesMax;
    }

    private bool TryAddSideEffects(long elements)
    {
        _sideEffects += elements;
        return _sideEffects <= limits.SideEffectsMax;
    }
}
