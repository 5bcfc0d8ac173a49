// An index on a large graph is filled by many commands, each of which scans a bounded number of elements in id order. The definition
// records the progress. Writes maintain the index for the elements up to that point, as for any other index; later elements are added when
// a later command reaches them. So after a crash, a leader change or a client that abandons the build, the next command resumes from the
// definition.

using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Applies a <see cref="BuildIndex"/>.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class IndexBuilder(LsmTree tree, CommandLimits limits)
{
    private readonly PairBuffer _pair = new();
    private readonly List<(ElementId Id, PropertyValue Value)> _found = [];

    /// <summary>Writes the next entries. A refusal or a failed read leaves the batch unchanged.</summary>
    public async ValueTask<(GraphOutcome Outcome, GraphCounters Counters, IndexSet Indexes)> BuildAsync(
        BuildIndex step, GraphCounters counters, IndexSet indexes, WriteBatch batch, CancellationToken cancellation)
    {
        var definition = new IndexDefinition(step.Target, step.Key);
        int at = indexes.Find(definition);
        IndexState? before = at >= 0 ? indexes[at] : null;
        if (before is { BuiltTo: null } || (before is null && indexes.Count == GraphLimits.IndexesMax))
        {
            return (GraphOutcome.Failed(before is null ? GraphError.TooLarge : GraphError.IndexExists, 0), counters, indexes);
        }

        (ElementId? last, bool fits) = await FindAsync(step, before?.BuiltTo ?? default, cancellation);
        if (!fits)
        {
            return (GraphOutcome.Failed(GraphError.TooLarge, 0), counters, indexes);
        }

        UInt128 digest = counters.Digest;
        if (before is not null)
        {
            before.Write(_pair);
            digest = unchecked(digest - _pair.Hash);
        }

        IndexState after = WriteEntries(batch, definition, before, last);
        after.Write(_pair);
        batch.Put(_pair.Key, _pair.Value);
        counters = new GraphCounters(counters.Nodes, counters.Edges, unchecked(digest + _pair.Hash));
        counters.Write(_pair);
        batch.Put(_pair.Key, _pair.Value);
        OperationResult result = last is { } stopped ? OperationResult.OfElement(stopped) : OperationResult.None;
        return (GraphOutcome.Applied([result]), counters, indexes.With(after));
    }

    private IndexState WriteEntries(WriteBatch batch, IndexDefinition definition, IndexState? before, ElementId? last)
    {
        UInt128 digest = before?.Digest ?? 0;
        foreach ((ElementId id, PropertyValue value) in _found)
        {
            IndexState.BeginEntry(_pair, definition).OrderedValue(value).Id(id);
            batch.Put(_pair.Key, []);
            digest = unchecked(digest + _pair.Hash);
        }

        return new IndexState(definition, (before?.Entries ?? 0) + _found.Count, digest, last);
    }

    /// <summary>
    /// Collects the values of the elements after <paramref name="last"/>. Returns where the scan stopped (null at the end), and whether all
    /// the values fit in an index.
    /// </summary>
    private async ValueTask<(ElementId? Last, bool Fits)> FindAsync(BuildIndex step, ElementId last, CancellationToken cancellation)
    {
        _found.Clear();
        KeySpace space = step.Target == ElementKind.Node ? KeySpace.Node : KeySpace.Edge;
        byte[] end = _pair.Begin(space).Successor().CopyKey();
        byte[] start = _pair.Begin(space).Id(new ElementId(last.Value + 1)).CopyKey();
        await using LsmCursor cursor = tree.OpenCursor(new LsmRange(start, end), at: null);
        await cursor.MoveToFirstAsync(cancellation);
        long bytes = 0;
        for (int count = 0; cursor.IsValid; count++)
        {
            if (count == step.Limit || bytes >= limits.RewrittenBytesMax)
            {
                return (last, true);
            }

            last = ElementRecord.ReadKeyId(cursor.Key.Span);
            PropertyMap properties = step.Target == ElementKind.Node
                ? ElementRecord.ReadNode(last, cursor.Value.Span, names: null).Properties
                : ElementRecord.ReadEdge(last, cursor.Value.Span, names: null).Properties;
            bytes += properties.EncodedBytes;
            if (properties.TryGet(step.Key, out PropertyValue value))
            {
                if (!IndexDefinition.Accepts(value))
                {
                    return (last, false);
                }

                _found.Add((last, value));
            }

            if (!cursor.TryMoveNext())
            {
                await cursor.MoveNextAsync(cancellation);
            }
        }

        return (null, true);
    }
}
