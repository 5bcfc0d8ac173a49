// Finds what the rows of an import with a key refer to. Every read begins at a key or at a node of a row, so the cost follows the files and
// not the graph. A query answers for one row, so several are in flight.

using SimGraph.Replication.Client;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Looks up nodes by their keys, and edges by their ends.</summary>
internal sealed class GraphLookup(IReadOnlyList<IGraphConnection> connections, ImportKeys keys)
{
    private const int RehearsedRows = 1024;

    private static readonly Comparer<PropertyValue> ByValue = Comparer<PropertyValue>.Create(PropertyOrder.Compare);

    /// <summary>Compares values as keys are compared, because one more row can change the kind of a whole column.</summary>
    private static readonly Comparer<PropertyMap> ByContent = Comparer<PropertyMap>.Create(static (left, right) =>
        left.Count != right.Count ? left.Count - right.Count : left.Zip(right, Compare).FirstOrDefault(static order => order != 0));

    /// <summary>Fills in the nodes of those of the plan's other ends that are still unknown, and whose keys are due.</summary>
    /// <exception cref="ImportException">An end names no node, or several.</exception>
    public Task FindEndsAsync(ImportPlan plan, ElementId[] nodes, Predicate<NodeKey> isDue, CancellationToken cancellation) =>
        ForEachAsync(plan.OtherEnds.Count, async (connection, i) =>
        {
            (ImportFile file, string id, long line) = plan.OtherEnds[i];
            if (nodes[plan.Nodes + i] == default && keys.KeysOf(file, id, line) is var wanted && Array.TrueForAll(wanted, isDue))
            {
                SortedDictionary<ElementId, PropertyValue> found = await FindAsync(connection, wanted, others: null, cancellation);
                nodes[plan.Nodes + i] = found.Count == 1 ? found.Keys.First() : throw new ImportException(
                    file.Name, line, found.Count > 1 ? (wanted is [var one] ? one : wanted[0] with { Label = null }).Ambiguity
                        : $"no node has {string.Join(" or ", wanted)}: check the key, or create such nodes with --create-ends "
                            + "(over HTTP: create-ends=true)");
            }
        });

    /// <summary>Gives each upsert its key in the kind in which the graph has it. The first pass also checks the other keys.</summary>
    /// <exception cref="ImportException">It is unclear which node a row means.</exception>
    public async Task MatchNodesAsync(KeyedRow[] rows, KeyedPass pass, CancellationToken cancellation)
    {
        var kinds =
            from row in rows
            let upsert = (UpsertNode)row.Operations[0]
            from value in row.Key!.Value.Values
            where pass == KeyedPass.Find || value.Kind != upsert.Value.Kind
            group (Row: row, Value: value) by (upsert.Key, value.Kind, IsOwn: value.Kind == upsert.Value.Kind);
        HashSet<KeyedRow> suspects = new(ReferenceEqualityComparer.Instance);
        foreach (var group in kinds)
        {
            // A graph often has no key of this kind in this range, and one read shows that for the whole batch.
            PropertyValue[] sorted = [.. group.Select(static one => one.Value).Order(ByValue)];
            PropertyCondition range = PropertyCondition.Between(sorted[0], sorted[^1], includesTo: true);
            FindByProperty probe = new(ElementKind.Node, group.Key.Key, range, Limit: 1);
            GraphAnswer any = await connections[0].ReadAsync(probe, cancellation);
            foreach (KeyedRow[] part in group.Select(static one => one.Row).Chunk(RehearsedRows))
            {
                bool isClear = any is not ElementsAnswer { Elements.IsEmpty: false }
                    || (group.Key.IsOwn && await RehearseAsync(part, cancellation));
                suspects.UnionWith(isClear ? [] : part);
            }
        }

        KeyedRow[] open = Array.FindAll(rows, suspects.Contains);
        await ForEachAsync(open.Length, async (connection, i) =>
        {
            (KeyedRow row, NodeKey key, UpsertNode upsert) = (open[i], open[i].Key!.Value, (UpsertNode)open[i].Operations[0]);
            List<ElementId> others = [];
            SortedDictionary<ElementId, PropertyValue> stored = await FindAsync(connection, [key], others, cancellation);
            row.Operations = stored.Count > 1 ? throw row.Refusal(pass, key.Ambiguity)
                : [new UpsertNode(upsert.Label, upsert.Key, stored.Values.FirstOrDefault(upsert.Value), upsert.Properties)];
            bool mayLackLabel = pass == KeyedPass.Find && stored.Count == 0 && !keys.Names(key.Label);
            await CheckLabelsAsync(connection, row, mayLackLabel ? others : [], cancellation);
        });
    }

    /// <summary>Returns for each edge an equal one of the graph, none twice, or else the different ones with its ends and type.</summary>
    public async Task<(ElementId Equal, List<ElementId> Different)[]> FindEdgesAsync(
        CreateEdge[] edges, Predicate<ElementId> isTaken, CancellationToken cancellation)
    {
        var found = new (ElementId Equal, List<ElementId> Different)[edges.Length];
        var starts = Enumerable.Range(0, edges.Length).GroupBy(row => (From: edges[row].From.Id, edges[row].Type)).ToArray();
        await ForEachAsync(starts.Length, async (connection, i) =>
        {
            Neighbours outgoing = new(starts[i].Key.From, EdgeDirection.Outgoing, starts[i].Key.Type);
            GraphAnswer first = await connection.ReadAsync(outgoing, cancellation);
            foreach (IGrouping<ElementId, int> parallel in starts[i].GroupBy(row => edges[row].To.Id))
            {
                SortedDictionary<PropertyMap, Queue<int>> missing = new(ByContent);
                List<ElementId> different = [];
                foreach (int row in parallel)
                {
                    missing.TryAdd(edges[row].Properties, []);
                    missing[edges[row].Properties].Enqueue(row);
                    found[row].Different = different;
                }

                int left = parallel.Count();
                List<ElementId> existing = await ListEdgesAsync(connection, outgoing, first, parallel.Key, cancellation);
                foreach (ElementId id in existing.Where(id => !isTaken(id)).TakeWhile(_ => left > 0))
                {
                    GraphEdge? edge = ((EdgeAnswer)await connection.ReadAsync(new GetEdge(id), cancellation)).Edge;
                    if (edge is not null && missing.GetValueOrDefault(edge.Properties) is { Count: > 0 } rows)
                    {
                        (found[rows.Dequeue()].Equal, left) = (id, left - 1);
                    }
                    else if (edge is not null)
                    {
                        different.Add(id);
                    }
                }
            }
        });
        return found;
    }

    /// <summary>A node without a label, such as the end of an edge list, may or may not be the one that a row with a label means.</summary>
    private static async Task CheckLabelsAsync(
        IGraphConnection connection, KeyedRow row, List<ElementId> others, CancellationToken cancellation)
    {
        foreach (ElementId id in others)
        {
            if (await connection.ReadAsync(new GetNode(id), cancellation) is NodeAnswer { Node.Labels.Count: 0 } && row.Key is { } key)
            {
                throw row.Refusal(
                    KeyedPass.Find,
                    $"a node without a label has {key with { Label = null }}: write the key as *={key.Property} to update such nodes, or "
                        + $"as {key.Label}={key.Property} to add the rows beside them");
            }
        }
    }

    /// <summary>
    /// Finds the nodes that have one of the keys, with the value that each has. It stops once there are several. Nodes that lack only the
    /// label are added to <paramref name="others"/>.
    /// </summary>
    private static async Task<SortedDictionary<ElementId, PropertyValue>> FindAsync(
        IGraphConnection connection, NodeKey[] wanted, List<ElementId>? others, CancellationToken cancellation)
    {
        SortedDictionary<ElementId, PropertyValue> found = [];
        foreach ((NodeKey key, PropertyValue value) in wanted.SelectMany(static key => key.Values.Select(value => (key, value))))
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
                    else
                    {
                        others?.Add(id);
                    }
                }
            }
            while (page.Next is not null && found.Count < 2);
        }

        return found;
    }

    /// <summary>
    /// Whether at most one node fits each row. A command looks up all keys in one request, and its last operation makes it fail. The second
    /// upsert of a row fails if a node with other labels has the key.
    /// </summary>
    private async Task<bool> RehearseAsync(KeyedRow[] rows, CancellationToken cancellation)
    {
        GraphOperation[] upserts =
        [
            .. from row in rows
               let upsert = (UpsertNode)row.Operations[0]
               from label in (string?[])(upsert.Label is null || keys.Names(upsert.Label) ? [upsert.Label] : [upsert.Label, null])
               select new UpsertNode(label, upsert.Key, upsert.Value, PropertyMap.Empty),
        ];
        CompareAndSetNodeProperty failure = new(ElementReference.CreatedBy(0), rows[0].Key!.Value.Property, null, null);
        return (await connections[0].WriteAsync(new GraphCommand([.. upserts, failure]), cancellation)).FailedOperation == upserts.Length;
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

    /// <summary>Runs several reads at a time. Of their refusals, it throws the one that comes first in the files.</summary>
    private async Task ForEachAsync(int count, Func<IGraphConnection, int, Task> read)
    {
        var refusals = new (int Row, ImportException Refusal)?[RecordFormat.Lanes];
        await Join.AllAsync(
        [
            .. Enumerable.Range(0, Math.Min(count, RecordFormat.Lanes)).Select(async lane =>
            {
                for (int i = lane; i < count && refusals[lane] is null; i += RecordFormat.Lanes)
                {
                    try
                    {
                        await read(connections[lane % connections.Count], i);
                    }
                    catch (ImportException refusal)
                    {
                        refusals[lane] = (i, refusal);
                    }
                }
            }),
        ]);
        if (refusals.MinBy(static one => one?.Row ?? int.MaxValue) is { } first)
        {
            throw first.Refusal;
        }
    }
}
