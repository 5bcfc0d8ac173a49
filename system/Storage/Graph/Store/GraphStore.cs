// The property graph in the key spaces of an LSM tree (docs/database/storage-formats.md): a deterministic function of the applied
// commands. The store owns no task and writes nothing itself. It turns a command into changes in a batch; the owner adds its own keys
// (sessions, applied position) and applies the batch to the tree under the index of the log entry, so the graph and the position advance
// together.
//
// A refused command or a failed read leaves the batch unchanged. One owner prepares and applies commands, one at a time. Queries may run
// concurrently, each on one state: the tree's latest state when the query begins, or a snapshot.

using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;

namespace SimGraph.Storage.Graph;

/// <summary>A property graph in a tree.</summary>
public sealed class GraphStore
{
    private readonly LsmTree _tree;
    private readonly PendingChanges _changes;
    private readonly ChangeApplier _applier;
    private readonly ChangeWriter _writer;
    private readonly IndexBuilder _builder;
    private SpillingBatch? _scratch;
    private GraphCounters _counters;
    private IndexSet _indexes = IndexSet.Empty;
    private GraphCounters _preparedCounters;
    private IndexSet _preparedIndexes = IndexSet.Empty;
    private bool _isLoaded;
    private bool _isPrepared;

    /// <summary>Creates a store over a tree. Call <see cref="LoadAsync"/> before using it.</summary>
    /// <param name="tree">An open tree. Its graph key spaces (docs/database/storage-formats.md) belong to this store.</param>
    /// <param name="probes">Receives the store's probes.</param>
    public GraphStore(LsmTree tree, IProbes probes)
        : this(tree, probes, CommandLimits.Default)
    {
    }

    internal GraphStore(LsmTree tree, IProbes probes, CommandLimits limits)
    {
        ArgumentNullException.ThrowIfNull(tree);
        ArgumentNullException.ThrowIfNull(probes);
        _tree = tree;
        _changes = new PendingChanges(tree, Names, limits, probes);
        _applier = new ChangeApplier(tree, _changes, Names, limits, probes);
        _writer = new ChangeWriter(tree, _changes, Names, limits);
        _builder = new IndexBuilder(tree, limits);
    }

    /// <summary>Interned names, for decoding commands without allocating strings. Only the owner may use them.</summary>
    public NameTable Names { get; } = new();

    /// <summary>Number of nodes after the last applied command.</summary>
    public long NodeCount => _counters.Nodes;

    /// <summary>Number of edges after the last applied command.</summary>
    public long EdgeCount => _counters.Edges;

    /// <summary>
    /// Hash of the content after the last applied command. Equal graphs have equal digests, regardless of their history and files.
    /// </summary>
    public UInt128 Digest => _counters.Digest;

    /// <summary>The indexes after the last applied command, in order, excluding those that are still being built.</summary>
    public IReadOnlyList<IndexDefinition> Indexes
    {
        get
        {
            IndexSet indexes = _indexes.Complete();
            var definitions = new IndexDefinition[indexes.Count];
            for (int i = 0; i < definitions.Length; i++)
            {
                definitions[i] = indexes[i].Definition;
            }

            return definitions;
        }
    }

    /// <summary>The first index that is still being built after the last applied command; null if there is none.</summary>
    internal IndexState? UnfinishedIndex => _indexes.FirstUnfinished;

    /// <inheritdoc cref="PendingChanges.CachedSizes"/>
    internal IEnumerable<int> LoadedSizes => _changes.CachedSizes;

    /// <summary>
    /// Returns the hash that a pair contributes to the digest, so that the owner can keep a similar digest of its own pairs.
    /// </summary>
    public static UInt128 HashOf(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
    {
        PairBuffer pair = new(key.Length + value.Length);
        key.CopyTo(pair.Take(key.Length));
        value.CopyTo(pair.Take(value.Length));
        return pair.Hash;
    }

    /// <summary>
    /// Reads the counters, digest and indexes. Call it before first use, and again after the content of the tree is replaced.
    /// </summary>
    /// <exception cref="GraphStoreCorruptException">The tree holds data that is not a valid graph.</exception>
    public async Task LoadAsync(CancellationToken cancellation)
    {
        using LsmSnapshot snapshot = _tree.TakeSnapshot();
        GraphReader reader = new(_tree, snapshot);
        GraphCounters counters = await reader.ReadCountersAsync(cancellation);
        _indexes = await reader.ReadIndexesAsync(cancellation);
        _counters = counters;
        _isPrepared = false;
        _isLoaded = true;
    }

    /// <summary>Adds the changes of a command to a batch, or refuses the command and leaves the batch unchanged.</summary>
    /// <param name="command">The command to prepare.</param>
    /// <param name="logIndex">Index of the command's log entry, from 1; greater than that of any earlier command.</param>
    /// <param name="batch">Receives the changes. Call <see cref="Applied"/> if and only if the batch has been applied.</param>
    /// <param name="cancellation">Cancels the reads.</param>
    public async ValueTask<GraphOutcome> PrepareAsync(
        GraphCommand command, ulong logIndex, WriteBatch batch, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(command);
        ArgumentNullException.ThrowIfNull(batch);
        _scratch ??= SpillingBatch.InMemory(_tree);
        _scratch.Begin(logIndex);
        GraphOutcome outcome = await PrepareAsync(command, _scratch, cancellation);
        batch.Append(_scratch.Changes);
        return outcome;
    }

    /// <summary>
    /// Like the public overload, but in bounded memory. The sequence of the batch is the index of the command's log entry. After an
    /// exception the batch may hold a part of the changes, and must be abandoned. An unbounded command that only deletes a node may
    /// reach any number of edges.
    /// </summary>
    internal async ValueTask<GraphOutcome> PrepareAsync(
        GraphCommand command, SpillingBatch batch, CancellationToken cancellation, bool isUnbounded = false)
    {
        ulong logIndex = batch.Sequence;
        Invariant.Check(_isLoaded, "a graph store is loaded before it is used");
        Invariant.Check(logIndex is > 0 and <= ElementId.LogIndexMax, "ids are made from a log index that leaves room for the ordinal");
        _isPrepared = false;
        if (command.AsSpan() is [BuildIndex step])
        {
            (GraphOutcome built, _preparedCounters, _preparedIndexes) =
                await _builder.BuildAsync(step, _counters, _indexes, batch.Changes, cancellation);
            _isPrepared = built.IsApplied;
            return built;
        }

        _changes.Start(_indexes, isUnbounded && command.AsSpan() is [DeleteNode delete] ? delete.Node.Resolve(logIndex) : null);
        GraphOutcome outcome = await _applier.ApplyAsync(command, logIndex, _counters, cancellation);
        if (outcome.IsApplied)
        {
            (_preparedCounters, _preparedIndexes) = await _writer.WriteAsync(batch, _counters, _indexes, cancellation);
            _isPrepared = true;
        }

        return outcome;
    }

    /// <summary>
    /// Records that the batch of the last prepared command is in the tree. Does nothing if that command was refused.
    /// </summary>
    public void Applied()
    {
        if (_isPrepared)
        {
            _counters = _preparedCounters;
            _indexes = _preparedIndexes;
            _isPrepared = false;
        }
    }

    /// <summary>Answers a query.</summary>
    /// <param name="query">The query to answer.</param>
    /// <param name="at">The state to read; null for the latest. Each answer comes from a single state.</param>
    /// <param name="cancellation">Cancels the reads.</param>
    public async ValueTask<GraphAnswer> AskAsync(GraphQuery query, LsmSnapshot? at, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(query);
        return query switch
        {
            // A single read needs no snapshot.
            GetNode or GetEdge or CountNodes => await new GraphReader(_tree, at).AskAsync(query, cancellation),
            _ when at is not null => await new GraphReader(_tree, at).AskAsync(query, cancellation),
            _ => await AskAsync(query, cancellation),
        };
    }

    /// <summary>Pins the state after the last applied command. Until the snapshot is disposed, no data visible to it is dropped.</summary>
    public LsmSnapshot TakeSnapshot() => _tree.TakeSnapshot();

    /// <summary>The indexes of a state in order, including those that are still being built.</summary>
    public async Task<IReadOnlyList<IndexStatus>> ListIndexesAsync(LsmSnapshot at, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(at);
        IndexSet all = await new GraphReader(_tree, at).ReadIndexesAsync(cancellation);
        return [.. Enumerable.Range(0, all.Count).Select(i => new IndexStatus(all[i].Definition, all[i].Entries, all[i].BuiltTo))];
    }

    /// <summary>Lists the nodes with ids from <paramref name="first"/> to <paramref name="last"/>, inclusive.</summary>
    /// <param name="first">The first id; to continue, pass the id after the last node of the previous page.</param>
    /// <param name="last">The last id.</param>
    /// <param name="limit">The most results, 1 to <see cref="GraphLimits.ElementsPerAnswerMax"/>; fewer if they are large.</param>
    /// <param name="at">The state to read.</param>
    /// <param name="cancellation">Cancels the reads.</param>
    public async ValueTask<NodePage> ListNodesAsync(
        ElementId first, ElementId last, int limit, LsmSnapshot at, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, GraphLimits.ElementsPerAnswerMax);
        ArgumentNullException.ThrowIfNull(at);
        return first > last ? new NodePage([], More: false)
            : await new GraphReader(_tree, at).ListNodesAsync(first, last, limit, cancellation);
    }

    /// <summary>Lists the edges with ids from <paramref name="first"/> to <paramref name="last"/>, inclusive.</summary>
    /// <param name="first">The first id; to continue, pass the id after the last edge of the previous page.</param>
    /// <param name="last">The last id.</param>
    /// <param name="limit">The most results, 1 to <see cref="GraphLimits.ElementsPerAnswerMax"/>; fewer if they are large.</param>
    /// <param name="at">The state to read.</param>
    /// <param name="cancellation">Cancels the reads.</param>
    public async ValueTask<EdgePage> ListEdgesAsync(
        ElementId first, ElementId last, int limit, LsmSnapshot at, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, GraphLimits.ElementsPerAnswerMax);
        ArgumentNullException.ThrowIfNull(at);
        return first > last ? new EdgePage([], More: false)
            : await new GraphReader(_tree, at).ListEdgesAsync(first, last, limit, cancellation);
    }

    /// <summary>Scans the entire graph to verify that adjacency, indexes, counters and digest exactly match the elements.</summary>
    public async Task<GraphVerification> VerifyAsync(CancellationToken cancellation)
    {
        using LsmSnapshot snapshot = _tree.TakeSnapshot();
        return await new GraphVerifier(_tree, snapshot).VerifyAsync(cancellation);
    }

    /// <summary>
    /// Writes the graph as JSON lines (docs/database/archive-formats.md), which <see cref="GraphImport"/> reads. Does not block writes.
    /// </summary>
    /// <param name="target">Receives the lines; the stream is neither flushed nor closed.</param>
    /// <param name="at">The state to export; null for the latest.</param>
    /// <param name="cancellation">Cancels the export.</param>
    public async Task ExportAsync(Stream target, LsmSnapshot? at, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(target);
        if (at is not null)
        {
            await new GraphExport(_tree, at, target).WriteAsync(cancellation);
            return;
        }

        using LsmSnapshot snapshot = _tree.TakeSnapshot();
        await new GraphExport(_tree, snapshot, target).WriteAsync(cancellation);
    }

    /// <summary>Prepares a read of neighbours that leaves their types empty.</summary>
    internal NeighbourPage OpenNeighbours(NeighbourRange range, LsmSnapshot at) => new(_tree, at, range, hasTypes: false);

    internal IndexScan OpenIndex(IndexDefinition index, LsmSnapshot at) => new(_tree, at, index, new PairBuffer());

    private async ValueTask<GraphAnswer> AskAsync(GraphQuery query, CancellationToken cancellation)
    {
        using LsmSnapshot snapshot = _tree.TakeSnapshot();
        return await new GraphReader(_tree, snapshot).AskAsync(query, cancellation);
    }
}
