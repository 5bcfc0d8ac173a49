using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>Streaming and counting queries over a graph. Thread-safe. No task that it starts outlives the owner scope.</summary>
public sealed class GraphQueries
{
    // Several id ranges per worker balance the load: a worker with a sparse range moves on to another.
    private const int RangesPerWorker = 4;

    // The nodes of the trees that count a label: that of one range, and that of the total.
    private const int CountBytes = 2 * SearchBudget.EntryBytes;

    private readonly TaskScope _owner;
    private readonly QueryOptions _options;
    private readonly VectorIndexCache? _vectors;

    /// <param name="owner">Owns the streams.</param>
    /// <param name="options">Sizes and limits.</param>
    public GraphQueries(TaskScope owner, QueryOptions options)
    {
        ArgumentNullException.ThrowIfNull(owner);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _owner = owner;
        _options = options;
    }

    /// <summary>
    /// Creates queries that maintain vector indexes for approximate searches. Without a change feed, such searches are exact.
    /// </summary>
    /// <param name="owner">Owns the streams and the indexes.</param>
    /// <param name="options">Sizes and limits.</param>
    /// <param name="changes">The change feed of the queried graph.</param>
    public GraphQueries(TaskScope owner, QueryOptions options, ChangeFeed changes)
        : this(owner, options)
    {
        ArgumentNullException.ThrowIfNull(changes);
        _vectors = new VectorIndexCache(owner, changes, options.VectorIndexBytesMax);
    }

    /// <summary>All nodes, in ascending order of their ids.</summary>
    public ResultStream<GraphNode> Nodes(GraphView view)
    {
        ArgumentNullException.ThrowIfNull(view);
        return ResultStream.Start<GraphNode>(
            _owner,
            "nodes",
            (writer, cancellation) => view.ScanNodesAsync(
                default, new ElementId(ulong.MaxValue), _options.PageSize,
                node => _options.Hides(node) ? default : writer.WriteAsync(node, cancellation), cancellation),
            _options.Stream);
    }

    /// <summary>The nodes with a label, in ascending order of their ids.</summary>
    public ResultStream<GraphNode> NodesWithLabel(GraphView view, string label)
    {
        ArgumentNullException.ThrowIfNull(view);
        var query = new FindByLabel(label, default, _options.PageSize);
        return ResultStream.Start<GraphNode>(
            _owner, "nodes-with-label", (writer, cancellation) => FindAsync(view, query, writer, cancellation), _options.Stream);
    }

    /// <summary>Streams the nodes reachable from a start node, each once and nearest first, beginning with the start itself.</summary>
    /// <param name="view">The state to read.</param>
    /// <param name="start">The start node. If it does not exist, reading fails with a <see cref="NodeNotFoundException"/>.</param>
    /// <param name="traversal">The depth and the edges to follow.</param>
    /// <param name="pool">Reads in parallel without changing the result order; null reads sequentially.</param>
    public ResultStream<Visit> Traverse(GraphView view, ElementId start, TraversalOptions traversal, WorkerPool? pool = null)
    {
        ArgumentNullException.ThrowIfNull(view);
        ArgumentNullException.ThrowIfNull(traversal);

        // Validates the direction and the type.
        _ = new Neighbours(start, traversal.Direction, traversal.Type);
        return ResultStream.Start<Visit>(
            _owner,
            pool is null ? "traverse" : "traverse-parallel",
            (writer, cancellation) => new Traversal(view, start, traversal, _options).RunAsync(writer, pool, cancellation),
            _options.Stream);
    }

    /// <summary>Streams the results of a search.</summary>
    /// <exception cref="ArgumentException">The parts of the search are incompatible.</exception>
    public ResultStream<SearchResult> Search(GraphView view, GraphSearch search)
    {
        ArgumentNullException.ThrowIfNull(view);
        ArgumentNullException.ThrowIfNull(search);
        search.Validate();
        return ResultStream.Start<SearchResult>(
            _owner, "search",
            (writer, cancellation) => new SearchExecution(view, search, _options, _vectors, cancellation).RunAsync(writer),
            _options.Stream);
    }

    /// <summary>Returns the plan of a search, with the number of elements that each step reads where it is known.</summary>
    /// <exception cref="ArgumentException">The parts of the search are incompatible.</exception>
    public async Task<IReadOnlyList<PlanStep>> ExplainAsync(GraphView view, GraphSearch search, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(view);
        ArgumentNullException.ThrowIfNull(search);
        search.Validate();
        return await new SearchExecution(view, search, _options, _vectors, cancellation).ExplainAsync();
    }

    /// <summary>Counts the nodes per label by scanning all nodes.</summary>
    public async Task<IReadOnlyDictionary<string, long>> CountByLabelAsync(GraphView view, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(view);
        var counts = new SortedDictionary<string, long>(StringComparer.Ordinal);
        await CountAsync(view, (default, new ElementId(ulong.MaxValue)), counts, cancellation);
        return counts;
    }

    /// <summary>Counts the nodes per label in parallel, using the workers of a pool.</summary>
    /// <exception cref="PoolClosedException">The pool is stopping.</exception>
    /// <exception cref="OperationCanceledException">
    /// The token was cancelled or the pool stopped. No part of the count is still running.
    /// </exception>
    public async Task<IReadOnlyDictionary<string, long>> CountByLabelAsync(GraphView view, WorkerPool pool, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(view);
        ArgumentNullException.ThrowIfNull(pool);
        (ElementId First, ElementId Last)[] ranges = Split(view.Index, pool.Workers * RangesPerWorker);
        var parts = new SortedDictionary<string, long>[ranges.Length];
        var bodies = new Func<PoolWorker, CancellationToken, Task>[ranges.Length];
        for (int i = 0; i < ranges.Length; i++)
        {
            int number = i;
            parts[i] = new SortedDictionary<string, long>(StringComparer.Ordinal);
            bodies[i] = (_, token) => CountAsync(view, ranges[number], parts[number], token);
        }

        await PoolFork.RunAllAsync(pool, bodies, cancellation);
        var counts = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (SortedDictionary<string, long> part in parts)
        {
            foreach ((string label, long count) in part)
            {
                Add(counts, label, count);
            }
        }

        return counts;
    }

    /// <summary>Splits the ids up to a log index into ranges. The last range also covers all higher ids.</summary>
    internal static (ElementId First, ElementId Last)[] Split(ulong index, int count)
    {
        ulong step = (index / (ulong)count) + 1;
        var ranges = new (ElementId First, ElementId Last)[count];
        for (int i = 0; i < count; i++)
        {
            ElementId first = ElementId.Of(Math.Min((ulong)i * step, ElementId.LogIndexMax), 0);
            ranges[i].First = first;
            ranges[i].Last = new ElementId(ulong.MaxValue);
            if (i > 0)
            {
                ranges[i - 1].Last = new ElementId(Math.Max(first.Value, 1) - 1);
            }
        }

        return ranges;
    }

    private async Task CountAsync(
        GraphView view, (ElementId First, ElementId Last) range, SortedDictionary<string, long> counts, CancellationToken cancellation) =>
        await view.ScanNodesAsync(
            range.First,
            range.Last,
            _options.PageSize,
            node =>
            {
                foreach (string label in _options.Hides(node) ? LabelSet.Empty : node.Labels)
                {
                    int known = counts.Count;
                    Add(counts, label, 1);
                    view.Reader.Memory.Reserve(counts.Count > known ? CountBytes + MemorySize.Of(label) : 0);
                }

                return ValueTask.CompletedTask;
            },
            cancellation);

    private void Add(SortedDictionary<string, long> counts, string label, long by)
    {
        counts.TryGetValue(label, out long count);
        counts[label] = count + by;
        if (counts.Count > _options.GroupsMax)
        {
            throw new QueryLimitException(
                $"there are more than {_options.GroupsMax} labels to count: count single labels, or give the server a larger heap");
        }
    }

    private static async Task FindAsync(GraphView view, FindByLabel query, ResultWriter<GraphNode> writer, CancellationToken cancellation)
    {
        bool more = true;
        while (more)
        {
            cancellation.ThrowIfCancellationRequested();
            var page = (ElementsAnswer)await view.AskAsync(query, cancellation);
            foreach (ElementId id in page.Elements)
            {
                GraphNode? node = ((NodeAnswer)await view.AskAsync(new GetNode(id), cancellation)).Node;
                if (node is null)
                {
                    throw new GraphStoreException(
                        $"node {id} is in the index of label '{query.Label}' and does not exist at entry {view.Index}: verify the store");
                }

                await writer.WriteAsync(node, cancellation);
            }

            more = page.More;
            query = more ? new FindByLabel(query.Label, page.Elements[^1], query.Limit) : query;
        }
    }
}
