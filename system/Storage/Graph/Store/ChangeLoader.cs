// Reads from the tree exactly the elements that a command may access, before any operation is applied. Applying therefore needs no I/O, and
// a failed read leaves nothing half done.
//
// Bound: beyond the elements that its operations name, a command loads the edges of the nodes that it deletes and the elements that new
// indexes cover, each once. Each of them counts as a side effect when the command is applied, unless an explicit operation deletes it
// first. So if more are loaded than the side-effect limit plus one per operation, the command is refused at or before this operation:
// loading stops, and applying reaches the same refusal as if everything had been loaded. The same holds for the nodes that have the key
// value of an upsert.

using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Fills <see cref="PendingChanges"/> for a command.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class ChangeLoader(LsmTree tree, PendingChanges changes)
{
    private readonly PairBuffer _key = new();
    private readonly HashSet<(string Key, PropertyValue Value)> _upsertKeys = [];
    private int _sideEffects;
    private int _sideEffectsMax;
    private bool _hasAllNodes;
    private bool _hasAllEdges;

    /// <summary>
    /// Loads the elements that the operations need, and returns the number of operations covered. Applying never reaches an operation after
    /// those.
    /// </summary>
    public async ValueTask<int> LoadAsync(GraphCommand command, ulong logIndex, GraphCounters counters, CancellationToken cancellation)
    {
        _sideEffects = 0;
        _sideEffectsMax = GraphLimits.SideEffectsPerCommandMax + command.Operations.Length;
        _hasAllNodes = false;
        _hasAllEdges = false;
        _upsertKeys.Clear();
        int loaded = 0;
        while (loaded < command.Operations.Length && _sideEffects <= _sideEffectsMax)
        {
            GraphOperation operation = command.Operations[loaded++];
            if (IsById(operation.NodeReference, logIndex, out ElementId node))
            {
                await LoadNodeAsync(node, cancellation);
                if (operation.Kind == OperationKind.DeleteNode)
                {
                    await LoadEdgesAsync(node, cancellation);
                }
            }

            if (IsById(operation.SecondNodeReference, logIndex, out node))
            {
                await LoadNodeAsync(node, cancellation);
            }

            if (IsById(operation.EdgeReference, logIndex, out ElementId edge))
            {
                await LoadEdgeAsync(edge, cancellation);
            }

            if (operation is UpsertNode upsert)
            {
                await LoadMatchesAsync(upsert, cancellation);
            }

            if (operation is DefineIndex define)
            {
                await LoadAllAsync(define.Target, counters, cancellation);
            }
        }

        return loaded;
    }

    /// <summary>True if the reference is to an element that can already be in the tree.</summary>
    private static bool IsById(ElementReference? reference, ulong logIndex, out ElementId id)
    {
        id = reference is { CreatedByOperation: null } present ? present.Id : default;
        return id != default && id.LogIndex < logIndex;
    }

    private async ValueTask LoadNodeAsync(ElementId id, CancellationToken cancellation)
    {
        if (changes.TryGetNode(id, out _))
        {
            return;
        }

        LsmValue found = await tree.GetAsync(_key.Begin(KeySpace.Node).Id(id).KeyMemory, at: null, cancellation);
        if (found.Found)
        {
            changes.Add(PendingNode.Stored(id, found.Value));
        }
    }

    private async ValueTask LoadMatchesAsync(UpsertNode upsert, CancellationToken cancellation)
    {
        if (!IndexDefinition.Accepts(upsert.Value) || !_upsertKeys.Add((upsert.Key, upsert.Value)))
        {
            return;
        }

        var reader = new GraphReader(tree, at: null);
        PropertyPosition? after = null;
        do
        {
            var query = new FindByProperty(ElementKind.Node, upsert.Key, PropertyCondition.Exactly(upsert.Value), after);
            if (await reader.AskAsync(query, cancellation) is not ElementsAnswer page)
            {
                // The upsert is refused, unless this command defines the index, which loads all nodes.
                return;
            }

            foreach (ElementId id in page.Elements)
            {
                _sideEffects += changes.TryGetNode(id, out _) ? 0 : 1;
                await LoadNodeAsync(id, cancellation);
            }

            after = page.Next;
        }
        while (after is not null && _sideEffects <= _sideEffectsMax);
    }

    private async ValueTask LoadEdgeAsync(ElementId id, CancellationToken cancellation)
    {
        if (changes.TryGetEdge(id, out _))
        {
            return;
        }

        LsmValue found = await tree.GetAsync(_key.Begin(KeySpace.Edge).Id(id).KeyMemory, at: null, cancellation);
        if (found.Found)
        {
            changes.Add(PendingEdge.Stored(id, found.Value));
        }
    }

    private async ValueTask LoadEdgesAsync(ElementId id, CancellationToken cancellation)
    {
        if (!changes.TryGetNode(id, out PendingNode? node) || node.StoredEdges is not null)
        {
            return;
        }

        node.StoredEdges = [];
        await LoadEdgesAsync(node, node.StoredEdges, KeySpace.Outgoing, cancellation);
        await LoadEdgesAsync(node, node.StoredEdges, KeySpace.Incoming, cancellation);
    }

    private async ValueTask LoadEdgesAsync(PendingNode node, List<PendingEdge> edges, KeySpace space, CancellationToken cancellation)
    {
        LsmRange range = Prefix(_key.Begin(space).Id(node.Id));
        await using LsmCursor cursor = tree.OpenCursor(range, at: null);
        await cursor.MoveToFirstAsync(cancellation);
        while (cursor.IsValid && _sideEffects <= _sideEffectsMax)
        {
            ElementId id = ElementRecord.ReadKeyId(cursor.Key.Span);
            await LoadEdgeAsync(id, cancellation);
            if (!changes.TryGetEdge(id, out PendingEdge? edge))
            {
                throw new GraphStoreCorruptException(cursor.Key.Span, "there is no edge with this id");
            }

            edges.Add(edge);
            CountSideEffect(edge);
            if (!cursor.TryMoveNext())
            {
                await cursor.MoveNextAsync(cancellation);
            }
        }
    }

    private async ValueTask LoadAllAsync(ElementKind kind, GraphCounters counters, CancellationToken cancellation)
    {
        if (kind == ElementKind.Node ? _hasAllNodes : _hasAllEdges)
        {
            return;
        }

        long elements = kind == ElementKind.Node ? counters.Nodes : counters.Edges;
        if (elements > _sideEffectsMax)
        {
            _sideEffects = _sideEffectsMax + 1;
            return;
        }

        _hasAllNodes |= kind == ElementKind.Node;
        _hasAllEdges |= kind == ElementKind.Edge;
        LsmRange range = Prefix(_key.Begin(kind == ElementKind.Node ? KeySpace.Node : KeySpace.Edge));
        await using LsmCursor cursor = tree.OpenCursor(range, at: null);
        await cursor.MoveToFirstAsync(cancellation);
        while (cursor.IsValid && _sideEffects <= _sideEffectsMax)
        {
            ElementId id = ElementRecord.ReadKeyId(cursor.Key.Span);
            if (kind == ElementKind.Node)
            {
                _sideEffects++;
                if (!changes.TryGetNode(id, out _))
                {
                    changes.Add(PendingNode.Stored(id, cursor.Value.ToArray()));
                }
            }
            else
            {
                if (!changes.TryGetEdge(id, out PendingEdge? edge))
                {
                    edge = PendingEdge.Stored(id, cursor.Value.ToArray());
                    changes.Add(edge);
                }

                CountSideEffect(edge);
            }

            if (!cursor.TryMoveNext())
            {
                await cursor.MoveNextAsync(cancellation);
            }
        }
    }

    private void CountSideEffect(PendingEdge edge)
    {
        _sideEffects += edge.IsCountedAsSideEffect ? 0 : 1;
        edge.IsCountedAsSideEffect = true;
    }

    private static LsmRange Prefix(PairBuffer prefix)
    {
        byte[] start = prefix.CopyKey();
        return new LsmRange(start, prefix.Successor().CopyKey());
    }
}
