using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>Finds the stored elements that an operation affects although it does not name them.</summary>
[LongLived(RetentionReason.Data)]
internal sealed class ChangeLoader(LsmTree tree, PendingChanges changes)
{
    private readonly PairBuffer _key = new();

    /// <summary>Visits the stored edges at one side of a node. Returns false as soon as the visitor does.</summary>
    public async ValueTask<bool> VisitEdgesAsync(
        ElementId node, KeySpace side, Func<PendingEdge, CancellationToken, ValueTask<bool>> visit, CancellationToken cancellation)
    {
        await using LsmCursor cursor = tree.OpenCursor(Prefix(_key.Begin(side).Id(node)), at: null);
        await cursor.MoveToFirstAsync(cancellation);
        while (cursor.IsValid)
        {
            if (await changes.FindAsync(KeySpace.Edge, ElementRecord.ReadKeyId(cursor.Key.Span), cancellation) is not PendingEdge edge)
            {
                throw new GraphStoreCorruptException(cursor.Key.Span, "there is no edge with this id");
            }

            if (!await visit(edge, cancellation))
            {
                return false;
            }

            if (!cursor.TryMoveNext())
            {
                await cursor.MoveNextAsync(cancellation);
            }
        }

        return true;
    }

    /// <summary>Makes all stored nodes or all stored edges pending. The caller has checked their number.</summary>
    public async ValueTask AddAllAsync(KeySpace space, CancellationToken cancellation)
    {
        await using LsmCursor cursor = tree.OpenCursor(Prefix(_key.Begin(space)), at: null);
        await cursor.MoveToFirstAsync(cancellation);
        while (cursor.IsValid)
        {
            ElementId id = ElementRecord.ReadKeyId(cursor.Key.Span);
            if (changes.Find(space, id) is null)
            {
                changes.AddStored(space, id, cursor.Value.Span);
            }

            if (!cursor.TryMoveNext())
            {
                await cursor.MoveNextAsync(cancellation);
            }
        }
    }

    /// <summary>
    /// Adds the nodes that the stored index lists for the key value of an upsert, until there are more than <paramref name="limit"/>.
    /// Adds nothing if the tree has no complete index on that key.
    /// </summary>
    public async ValueTask AddMatchesAsync(UpsertNode upsert, SortedSet<ElementId> matches, int limit, CancellationToken cancellation)
    {
        var reader = new GraphReader(tree, at: null);
        PropertyPosition? after = null;
        while (IndexDefinition.Accepts(upsert.Value) && matches.Count <= limit)
        {
            var query = new FindByProperty(ElementKind.Node, upsert.Key, PropertyCondition.Exactly(upsert.Value), after);
            if (await reader.AskAsync(query, cancellation) is not ElementsAnswer page)
            {
                return;
            }

            matches.UnionWith(page.Elements);
            after = page.Next;
            if (after is null)
            {
                return;
            }
        }
    }

    private static LsmRange Prefix(PairBuffer prefix)
    {
        byte[] start = prefix.CopyKey();
        return new LsmRange(start, prefix.Successor().CopyKey());
    }
}
