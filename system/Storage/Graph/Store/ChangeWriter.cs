// Turns the changes of a command into the key-value pairs of a batch. Only this class derives indexes, adjacency and counters from an
// element's old and new state, so an element cannot change without them being updated. The write order does not matter: a batch is ordered
// by key, and the digest is a sum. The batch may be spilled between any two elements, so each key is written only once.

using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Writes <see cref="PendingChanges"/> into a batch.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class ChangeWriter(LsmTree tree, PendingChanges changes, NameTable names, CommandLimits limits)
{
    private readonly PairBuffer _pair = new();
    private readonly LabelCounts _labels = new(changes, names, limits);
    private IndexDelta[] _deltas = [];
    private UInt128 _digest;

    /// <summary>Writes all changes, and returns the new counters and indexes. After a failure, the batch holds a part of them.</summary>
    public async ValueTask<(GraphCounters Counters, IndexSet Indexes)> WriteAsync(
        SpillingBatch target, GraphCounters before, IndexSet indexesBefore, CancellationToken cancellation)
    {
        WriteBatch batch = target.Changes;
        _digest = before.Digest;
        IndexSet after = changes.Indexes;
        _deltas = after.Count > 0 ? new IndexDelta[after.Count] : [];
        bool definesNodes = false;
        bool definesEdges = false;
        if (!ReferenceEquals(after, indexesBefore))
        {
            DropIndexes(batch, indexesBefore, after);
            for (int i = 0; i < after.Count; i++)
            {
                _deltas[i].IsNew = !indexesBefore.Contains(after[i]);
                definesNodes |= _deltas[i].IsNew && after[i].Definition.Target == ElementKind.Node;
                definesEdges |= _deltas[i].IsNew && after[i].Definition.Target == ElementKind.Edge;
            }
        }

        foreach (PendingNode node in changes.Nodes)
        {
            if (node.IsChanged || definesNodes)
            {
                await changes.LoadAsync(node, cancellation);
                WriteNode(batch, node);
                await target.SpillIfFullAsync(cancellation);
            }
        }

        foreach (PendingEdge edge in changes.Edges)
        {
            if (edge.IsChanged || definesEdges)
            {
                await changes.LoadAsync(edge, cancellation);
                WriteEdge(batch, edge);
                await target.SpillIfFullAsync(cancellation);
            }
        }

        if (changes.Hub is { } hub)
        {
            await DeleteEdgesAsync(target, hub, KeySpace.Outgoing, cancellation);
            await DeleteEdgesAsync(target, hub, KeySpace.Incoming, cancellation);
        }

        await WriteCountersAsync(target, cancellation);
        after = WriteIndexes(batch, after);
        GraphCounters counters = new(before.Nodes + changes.NodesDelta, before.Edges + changes.EdgesDelta, _digest);
        counters.Write(_pair);
        batch.Put(_pair.Key, _pair.Value);
        return (counters, after);
    }

    private static bool Lacks(LabelSet? labels, string label) => labels is null || !labels.Contains(label);

    private void DropIndexes(WriteBatch batch, IndexSet before, IndexSet after)
    {
        for (int i = 0; i < before.Count; i++)
        {
            if (!after.Contains(before[i]))
            {
                before[i].Write(_pair);
                TakeOut(batch, isReplaced: after.Has(before[i].Definition));
                batch.DeletePrefix(IndexState.BeginEntry(_pair, before[i].Definition).Key);
            }
        }
    }

    private void WriteNode(WriteBatch batch, PendingNode node)
    {
        GraphNode? before = node.Before(names);
        GraphNode? after = node.Exists ? node.Current(names) : null;
        if (node.IsChanged)
        {
            if (node.IsStored)
            {
                _pair.Begin(KeySpace.Node).Id(node.Id).StoredValue(node.StoredValue);
                TakeOut(batch, isReplaced: after is not null);
            }

            if (after is not null)
            {
                ElementRecord.WriteNode(_pair, after);
                Put(batch);
            }

            if (node.MayChangeLabels)
            {
                WriteLabels(batch, node.Id, before?.Labels, after?.Labels);
            }
        }

        if (changes.Indexes.HasNodes)
        {
            WriteEntries(batch, ElementKind.Node, node.Id, before?.Properties, after?.Properties);
        }
    }

    private void WriteLabels(WriteBatch batch, ElementId id, LabelSet? before, LabelSet? after)
    {
        foreach (string label in before is null ? [] : before.AsSpan())
        {
            if (Lacks(after, label))
            {
                _pair.Begin(KeySpace.LabelIndex).Name(label).Id(id);
                Delete(batch);
            }
        }

        foreach (string label in after is null ? [] : after.AsSpan())
        {
            if (Lacks(before, label))
            {
                _pair.Begin(KeySpace.LabelIndex).Name(label).Id(id);
                Put(batch);
            }
        }
    }

    private void WriteEdge(WriteBatch batch, PendingEdge edge)
    {
        GraphEdge? before = edge.Before(names);
        GraphEdge? after = edge.Exists ? edge.Current(names) : null;
        if (edge.IsChanged)
        {
            if (edge.IsStored)
            {
                _pair.Begin(KeySpace.Edge).Id(edge.Id).StoredValue(edge.StoredValue);
                TakeOut(batch, isReplaced: after is not null);
            }

            if (after is not null)
            {
                ElementRecord.WriteEdge(_pair, after);
                Put(batch);
            }

            if (edge.IsStored != edge.Exists)
            {
                WriteAdjacency(batch, (after ?? before)!, edge.Exists);
            }
        }

        if (changes.Indexes.HasEdges)
        {
            WriteEntries(batch, ElementKind.Edge, edge.Id, before?.Properties, after?.Properties);
        }
    }

    /// <summary>Deletes the edges at one side of a node, and holds only one of them in memory at a time.</summary>
    private async ValueTask DeleteEdgesAsync(SpillingBatch target, ElementId node, KeySpace side, CancellationToken cancellation)
    {
        byte[] start = _pair.Begin(side).Id(node).CopyKey();
        await using LsmCursor cursor = tree.OpenCursor(new LsmRange(start, _pair.Successor().CopyKey()), at: null);
        await cursor.MoveToFirstAsync(cancellation);
        while (cursor.IsValid)
        {
            var edge = new PendingEdge(ElementRecord.ReadKeyId(cursor.Key.Span), isStored: true);
            LsmValue found = await tree.GetAsync(_pair.Begin(KeySpace.Edge).Id(edge.Id).KeyMemory, at: null, cancellation);
            edge.Load(found.Found ? found.Value.Span : throw new GraphStoreCorruptException(_pair.Key, "an edge of a node is missing"));

            // A self-loop is listed at both sides.
            if (side == KeySpace.Outgoing || edge.Current(names).From != node)
            {
                edge.Delete();
                changes.EdgesDelta--;
                WriteEdge(target.Changes, edge);
                await target.SpillIfFullAsync(cancellation);
            }

            if (!cursor.TryMoveNext())
            {
                await cursor.MoveNextAsync(cancellation);
            }
        }
    }

    private void WriteAdjacency(WriteBatch batch, GraphEdge edge, bool exists)
    {
        _pair.Begin(KeySpace.Outgoing).Id(edge.From).Name(edge.Type).Id(edge.Id).IdValue(edge.To);
        PutOrDelete(batch, exists);
        _pair.Begin(KeySpace.Incoming).Id(edge.To).Name(edge.Type).Id(edge.Id).IdValue(edge.From);
        PutOrDelete(batch, exists);
        _pair.Begin(KeySpace.EdgeTypes).Name(edge.Type).Id(edge.Id);
        PutOrDelete(batch, exists);
    }

    /// <summary>Moves an element's entries from its old property values to its new ones, in each index that covers it.</summary>
    private void WriteEntries(WriteBatch batch, ElementKind target, ElementId id, PropertyMap? before, PropertyMap? after)
    {
        for (int i = 0; i < changes.Indexes.Count; i++)
        {
            IndexDefinition index = changes.Indexes[i].Definition;
            if (index.Target != target || !changes.Indexes[i].Covers(id))
            {
                continue;
            }

            PropertyValue old = default;
            PropertyValue value = default;
            bool had = !_deltas[i].IsNew && before is not null && before.TryGet(index.Key, out old);
            bool has = after is not null && after.TryGet(index.Key, out value);
            if (had && has && old == value)
            {
                continue;
            }

            if (had)
            {
                IndexState.BeginEntry(_pair, index).OrderedValue(old).Id(id);
                batch.Delete(_pair.Key);
                _deltas[i].Remove(_pair.Hash);
            }

            if (has)
            {
                IndexState.BeginEntry(_pair, index).OrderedValue(value).Id(id);
                batch.Put(_pair.Key, []);
                _deltas[i].Add(_pair.Hash);
            }
        }
    }

    private async ValueTask WriteCountersAsync(SpillingBatch target, CancellationToken cancellation)
    {
        string? next = null;
        do
        {
            next = await _labels.SumAsync(next, cancellation);
            foreach ((string label, long delta) in _labels.Deltas)
            {
                if (delta != 0)
                {
                    LsmValue found = await tree.GetAsync(_pair.Begin(KeySpace.LabelCounter).Name(label).KeyMemory, at: null, cancellation);
                    long before = found.Found ? (long)ElementRecord.ReadNumber(_pair.Key, found.Value.Span) : 0;
                    WriteCounter(target.Changes, label, before, before + delta);
                    await target.SpillIfFullAsync(cancellation);
                }
            }
        }
        while (next is not null);
    }

    private void WriteCounter(WriteBatch batch, string label, long before, long after)
    {
        _pair.Begin(KeySpace.LabelCounter).Name(label).NumberValue((ulong)before);
        if (after < 0)
        {
            throw new GraphStoreCorruptException(_pair.Key, $"{before - after} nodes lose a label whose count is only {before}");
        }

        if (before > 0)
        {
            TakeOut(batch, isReplaced: after > 0);
        }

        if (after > 0)
        {
            _pair.Begin(KeySpace.LabelCounter).Name(label).NumberValue((ulong)after);
            Put(batch);
        }
    }

    private IndexSet WriteIndexes(WriteBatch batch, IndexSet indexes)
    {
        IndexState[]? changed = null;
        for (int i = 0; i < indexes.Count; i++)
        {
            IndexState index = indexes[i];
            IndexDelta delta = _deltas[i];
            if (!delta.IsNew && !delta.IsChanged)
            {
                continue;
            }

            if (!delta.IsNew)
            {
                index.Write(_pair);
                _digest = unchecked(_digest - _pair.Hash);
            }

            if (changed is null)
            {
                changed = new IndexState[indexes.Count];
                for (int j = 0; j < changed.Length; j++)
                {
                    changed[j] = indexes[j];
                }
            }

            changed[i] = new IndexState(
                index.Definition, index.Entries + delta.Entries, unchecked(index.Digest + delta.Digest), index.BuiltTo);
            changed[i].Write(_pair);
            Put(batch);
        }

        return changed is null ? indexes : new IndexSet(changed);
    }

    /// <summary>Removes the pair from the digest, and from the tree unless its key is about to be overwritten.</summary>
    private void TakeOut(WriteBatch batch, bool isReplaced)
    {
        if (!isReplaced)
        {
            batch.Delete(_pair.Key);
        }

        _digest = unchecked(_digest - _pair.Hash);
    }

    private void PutOrDelete(WriteBatch batch, bool put)
    {
        if (put)
        {
            Put(batch);
        }
        else
        {
            Delete(batch);
        }
    }

    private void Put(WriteBatch batch)
    {
        batch.Put(_pair.Key, _pair.Value);
        _digest = unchecked(_digest + _pair.Hash);
    }

    private void Delete(WriteBatch batch) => TakeOut(batch, isReplaced: false);

    private struct IndexDelta
    {
        public bool IsNew { get; set; }

        public bool IsChanged { get; private set; }

        public long Entries { get; private set; }

        public UInt128 Digest { get; private set; }

        public void Add(UInt128 hash)
        {
            IsChanged = true;
            Entries++;
            Digest = unchecked(Digest + hash);
        }

        public void Remove(UInt128 hash)
        {
            IsChanged = true;
            Entries--;
            Digest = unchecked(Digest - hash);
        }
    }
}
