// Finds what the rows of an import with a key refer to. Every read begins at a key or at a node of a row, so the cost follows the files and
// not the graph. A query answers for one row, so several are in flight.

using SimGraph.Replication.Client;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Looks up nodes by their keys, and edges by their ends.</summary>
internal sealed class GraphLookup(IReadOnlyList<IGraphConnection> connections)
{
    private const int EndsPerRound = 1024;

    private static readonly Comparer<PropertyValue> ByValue = Comparer<PropertyValue>.Create(PropertyOrder.Compare);

    /// <summary>Compares values as keys are compared, because one more row can change the kind of a whole column.</summary>
    private static readonly Comparer<PropertyMap> ByContent = Comparer<PropertyMap>.Create(static (left, right) =>
        left.Count != right.Count ? left.Count - right.Count : left.Zip(right, Compare).FirstOrDefault(static order => order != 0));

    /// <summary>Fills in the nodes of those of the plan's other ends that are still unknown, and whose keys are due.</summary>
    /// <exception cref="ImportException">An end names no node, or several.</exception>
    public async Task FindEndsAsync(
        ImportPlan plan, ImportKeys keys, ElementId[] nodes, Predicate<NodeKey> isDue, CancellationToken cancellation)
    {
        foreach (int[] round in Enumerable.Range(plan.Nodes, plan.OtherEnds.Count).Where(end => nodes[end] == default).Chunk(EndsPerRound))
        {
            var refusals = new ImportException?[round.Length];
            await ForEachAsync(round.Length, async (connection, i) =>
            {
                (ImportFile file, string id, long line) = plan.OtherEnds[round[i] - plan.Nodes];
                NodeKey[] wanted = keys.KeysOf(file, id, line);
                if (Array.TrueForAll(wanted, isDue))
                {
                    SortedDictionary<ElementId, PropertyValue> found = await FindAsync(connection, wanted, cancellation);
                    nodes[round[i]] = found.Keys.FirstOrDefault();
                    refusals[i] = found.Count == 1 ? null : new ImportException(
                        file.Name, line, found.Count > 1 ? (wanted is [var one] ? one : wanted[0] with { Label = null }).Ambiguity
                            : $"no node has {string.Join(" or ", wanted)}: check the key, or create such nodes with --create-ends "
                                + "(over HTTP: create-ends=true)");
                }
            });
            if (Array.Find(refusals, static refusal => refusal is not null) is { } first)
            {
                throw first;
            }
        }
    }

    /// <summary>Returns the upserts of the rows, each with its key in the kind in which the graph has it.</summary>
    /// <exception cref="ImportException">The graph has a key in both kinds.</exception>
    public async Task<GraphOperation?[]> MatchNodesAsync(KeyedRow[] rows, CancellationToken cancellation)
    {
        GraphOperation?[] operations = [.. rows.Select(static row => row.Operation)];
        var otherKinds =
            from i in Enumerable.Range(0, rows.Length)
            from value in rows[i].Key.Values
            where value.Kind != ((UpsertNode)rows[i].Operation).Value.Kind
            group (Row: i, Value: value) by (rows[i].Key.Property, value.Kind);
        foreach (var group in otherKinds)
        {
            // A graph rarely has the other kind at all, and one read shows that for the whole batch.
            (int Row, PropertyValue Value)[] sorted = [.. group.OrderBy(static one => one.Value, ByValue)];
            PropertyCondition range = PropertyCondition.Between(sorted[0].Value, sorted[^1].Value, includesTo: true);
            FindByProperty probe = new(ElementKind.Node, group.Key.Property, range, Limit: 1);
            GraphAnswer any = await connections[0].ReadAsync(probe, cancellation);
            await ForEachAsync(any is ElementsAnswer { Elements.IsEmpty: false } ? sorted.Length : 0, async (connection, i) =>
            {
                KeyedRow row = rows[sorted[i].Row];
                var upsert = (UpsertNode)row.Operation;
                PropertyValue[] stored = [.. (await FindAsync(connection, [row.Key], cancellation)).Values];
                operations[sorted[i].Row] = stored.Length > 1 ? throw ImportException.Refused(row.File, row.Line, row.Key.Ambiguity)
                    : new UpsertNode(upsert.Label, upsert.Key, stored.FirstOrDefault(upsert.Value), upsert.Properties);
            });
        }

        return operations;
    }

    /// <summary>Returns the operations of the rows, and null for an edge that the graph or an earlier row has.</summary>
    public async Task<GraphOperation?[]> MatchEdgesAsync(KeyedRow[] rows, CancellationToken cancellation)
    {
        var operations = new GraphOperation?[rows.Length];
        CreateEdge EdgeAt(int row) => (CreateEdge)rows[row].Operation;
        var starts = Enumerable.Range(0, rows.Length).GroupBy(row => (From: EdgeAt(row).From.Id, EdgeAt(row).Type)).ToArray();
        await ForEachAsync(starts.Length, async (connection, i) =>
        {
            Neighbours outgoing = new(starts[i].Key.From, EdgeDirection.Outgoing, starts[i].Key.Type);
            GraphAnswer first = await connection.ReadAsync(outgoing, cancellation);
            foreach (IGrouping<ElementId, int> parallel in starts[i].GroupBy(row => EdgeAt(row).To.Id))
            {
                SortedDictionary<PropertyMap, int> missing = new(ByContent);
                foreach (int row in parallel)
                {
                    missing.TryAdd(EdgeAt(row).Properties, row);
                }

                List<ElementId> existing = await ListEdgesAsync(connection, outgoing, first, parallel.Key, cancellation);
                foreach (ElementId id in existing.TakeWhile(_ => missing.Count > 0))
                {
                    if (await connection.ReadAsync(new GetEdge(id), cancellation) is EdgeAnswer { Edge: { } edge })
                    {
                        missing.Remove(edge.Properties);
                    }
                }

                foreach (int row in missing.Values)
                {
                    operations[row] = rows[row].Operation;
                }
            }
        });
        return operations;
    }

    /// <summary>Finds the nodes that have one of the keys, with the value that each has. It stops once there are several.</summary>
    private static async Task<SortedDictionary<ElementId, PropertyValue>> FindAsync(
        IGraphConnection connection, NodeKey[] keys, CancellationToken cancellation)
    {
        SortedDictionary<ElementId, PropertyValue> found = [];
        foreach ((NodeKey key, PropertyValue value) in keys.SelectMany(static key => key.Values.Select(value => (key, value))))
        {
            ElementsAnswer? page = null;
            do
            {
                FindByProperty query = new(ElementKind.Node, key.Property, PropertyCondition.Exactly(value), page?.Next);
                page = await connection.ReadAsync(query, cancellation) as ElementsAnswer
                    ?? throw new RequestRefusedException($"the index on '{key.Property}' was dropped: repeat the import");
                foreach (ElementId id in page.Elements.TakeWhile(_ => found.Count < 2))
                {
                    if (key.Label is null || (await connection.ReadAsync(new FindByLabel(key.Label, new(id.Value - 1), 1), cancellation)
                        is ElementsAnswer { Elements: [var next] } && next == id))
                    {
                        found[id] = value;
                    }
                }
            }
            while (page.Next is not null && found.Count < 2);
        }

        return found;
    }

    /// <summary>Lists the edges between two nodes. It reads a page at each end in turn, so the smaller end sets the cost.</summary>
    private static async Task<List<ElementId>> ListEdgesAsync(
        IGraphConnection connection, Neighbours outgoing, GraphAnswer first, ElementId to, CancellationToken cancellation)
    {
        Neighbours[] ends = [outgoing, new(to, EdgeDirection.Incoming, outgoing.Type)];
        List<ElementId>[] found = [[], []];
        GraphAnswer answer = first;
        for (int end = 0; answer is NeighboursAnswer page; answer = await connection.ReadAsync(ends[end = 1 - end], cancellation))
        {
            ElementId other = ends[1 - end].Node;
            found[end].AddRange(page.Neighbours.Where(edge => edge.Node == other).Select(static edge => edge.Edge));
            if (!page.More)
            {
                return found[end];
            }

            ends[end] = ends[end] with { After = page.Neighbours[^1].Edge };
        }

        // An end was deleted, so the cluster will refuse the edge.
        return [];
    }

    private static int Compare(KeyValuePair<string, PropertyValue> left, KeyValuePair<string, PropertyValue> right)
    {
        static PropertyValue Plain(PropertyValue value) =>
            (value.Kind == PropertyKind.Text ? NodeKey.IntegerOf(value.AsText()) : null) ?? value;
        return left.Key != right.Key ? string.CompareOrdinal(left.Key, right.Key)
            : PropertyOrder.CompareValues(Plain(left.Value), Plain(right.Value));
    }

    private Task ForEachAsync(int count, Func<IGraphConnection, int, Task> read) => Join.AllAsync(
    [
        .. Enumerable.Range(0, Math.Min(count, RecordFormat.Lanes)).Select(async lane =>
        {
            for (int i = lane; i < count; i += RecordFormat.Lanes)
            {
                await read(connections[lane % connections.Count], i);
            }
        }),
    ]);
}
