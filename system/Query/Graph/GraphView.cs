using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Query;

/// <summary>A snapshot of the graph after one command; every query reads that state. Thread-safe. Dispose it after its streams.</summary>
public sealed class GraphView : IDisposable
{
    // A page of neighbours costs one visit to each edge type of the node. With this many edges per type, their own cost outweighs that.
    private const int EdgesPerType = 4;

    // A neighbour in a list that holds up to two pages.
    private const int NeighbourBytes = 48;

    private readonly GraphStore _store;
    private readonly LsmSnapshot _snapshot;

    /// <summary>Takes a snapshot of the current graph.</summary>
    /// <exception cref="LsmClosedException">The store's tree is stopped.</exception>
    public GraphView(GraphStore store)
        : this(store, BudgetedReader.Unlimited())
    {
    }

    internal GraphView(GraphStore store, BudgetedReader reader)
    {
        ArgumentNullException.ThrowIfNull(store);
        Reader = reader;
        _store = store;
        _snapshot = store.TakeSnapshot();
    }

    /// <summary>The index of the last log entry in the snapshot. No element is newer.</summary>
    public ulong Index => _snapshot.Sequence;

    internal GraphStore Store => _store;

    /// <summary>Every query on this view charges its memory here.</summary>
    internal BudgetedReader Reader { get; }

    public ValueTask<GraphAnswer> AskAsync(GraphQuery query, CancellationToken cancellation) =>
        Reader.AskAsync(_store, query, _snapshot, cancellation);

    /// <summary>The indexes, including those that are still being built.</summary>
    public Task<IReadOnlyList<IndexStatus>> ListIndexesAsync(CancellationToken cancellation) =>
        _store.ListIndexesAsync(_snapshot, cancellation);

    /// <summary>Releases the snapshot; reads still in progress fail. Idempotent.</summary>
    public void Dispose() => _snapshot.Dispose();

    /// <summary>Calls a function with each node whose id is in a range, in the order of the ids, one at a time.</summary>
    internal async Task ScanNodesAsync(
        ElementId first, ElementId last, int pageSize, Func<GraphNode, ValueTask> onNode, CancellationToken cancellation)
    {
        bool more = true;
        while (more)
        {
            cancellation.ThrowIfCancellationRequested();
            NodePage page = await ListNodesAsync(first, last, pageSize, cancellation);
            foreach (GraphNode node in page.Nodes)
            {
                await onNode(node);
            }

            more = page.More;
            first = more ? new ElementId(page.Nodes[^1].Id.Value + 1) : first;
        }
    }

    internal ValueTask<NodePage> ListNodesAsync(ElementId first, ElementId last, int limit, CancellationToken cancellation) =>
        Reader.ListNodesAsync(_store, first, last, limit, _snapshot, cancellation);

    internal IndexScan OpenIndex(IndexDefinition index) => _store.OpenIndex(index, _snapshot);

    /// <summary>Reads a page of neighbours without their types. Also returns the range of the next page, if there is one.</summary>
    internal async ValueTask<(NeighboursAnswer Page, NeighbourRange? Next)> ListNeighboursAsync(
        NeighbourRange range, QueryOptions options, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        NeighbourPage read = _store.OpenNeighbours(range, _snapshot);
        NeighboursAnswer page = await Reader.ReadAsync(
            read, static (source, token) => source.ReadAsync(token), static found => (long)NeighbourBytes * found.Neighbours.Length,
            cancellation);
        if (!page.More)
        {
            return (page, null);
        }

        int limit = (int)Math.Max(range.Limit, Math.Min((long)EdgesPerType * read.Types, options.MemoryMax / (8 * NeighbourBytes)));
        Reader.Hold((long)NeighbourBytes * limit);
        return (page, range with { After = page.Neighbours[^1].Edge, Limit = limit });
    }
}
