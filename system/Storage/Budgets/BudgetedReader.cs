// The size of an element is known only after it has been read, and a cursor holds a block of every table that it merges. That memory cannot
// be reserved in advance, so only a few reads run at a time. What a read returns is charged before the next one may begin.

using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Budgets;

/// <summary>Reads a graph for one request, within its memory. Thread-safe.</summary>
/// <param name="memory">The lease of the request.</param>
/// <param name="running">Has an item for each read in progress, of all requests; null for no limit.</param>
internal sealed class BudgetedReader(MemoryLease memory, Mailbox<bool>? running)
{
    /// <summary>The size of the results that may wait between a query and its reader; one result always fits.</summary>
    public const int QueuedBytesMax = 64 * 1024;

    // One that is being produced, one that waits, one that is being sent, and the page that they come from.
    private const int ResultsInFlight = 4;
    private const int QueuedResults = 100;

    private readonly MemoryPeak _results = new(memory);

    public MemoryLease Memory => memory;

    public static BudgetedReader Unlimited() => new(MemoryLease.Unlimited, running: null);

    /// <summary>Keeps room for a stream of results of up to this size.</summary>
    /// <exception cref="MemoryRefusedException">The budget has no room.</exception>
    public void Hold(long resultBytes) =>
        _results.Raise((ResultsInFlight * resultBytes) + Math.Min(QueuedResults * resultBytes, QueuedBytesMax));

    public ValueTask<GraphAnswer> AskAsync(GraphStore store, GraphQuery query, LsmSnapshot at, CancellationToken cancellation) => ReadAsync(
        (store, query, at), static (read, token) => read.store.AskAsync(read.query, read.at, token), MemorySize.Of, cancellation);

    public ValueTask<NodePage> ListNodesAsync(
        GraphStore store, ElementId first, ElementId last, int limit, LsmSnapshot at, CancellationToken cancellation) => ReadAsync(
        store, (graph, token) => graph.ListNodesAsync(first, last, limit, at, token), static page => page.Nodes.Sum(MemorySize.Of),
        cancellation);

    public ValueTask<EdgePage> ListEdgesAsync(
        GraphStore store, ElementId first, ElementId last, int limit, LsmSnapshot at, CancellationToken cancellation) => ReadAsync(
        store, (graph, token) => graph.ListEdgesAsync(first, last, limit, at, token), static page => page.Edges.Sum(MemorySize.Of),
        cancellation);

    /// <summary>Runs a read when it is its turn, and charges for the result.</summary>
    /// <exception cref="MemoryRefusedException">The budget has no room.</exception>
    public async ValueTask<T> ReadAsync<TSource, T>(
        TSource source, Func<TSource, CancellationToken, ValueTask<T>> read, Func<T, long> sizeOf, CancellationToken cancellation)
    {
        if (running is null)
        {
            return await read(source, cancellation);
        }

        if (!running.TryPost(true))
        {
            await running.PostAsync(true, cancellation);
        }

        try
        {
            T result = await read(source, cancellation);
            Hold(sizeOf(result));
            return result;
        }
        finally
        {
            running.TryReceive(out _);
        }
    }
}
