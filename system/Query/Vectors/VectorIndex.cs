// An index is built from one snapshot of the graph and then receives each change. It therefore always reflects the state after one log
// entry, reports that entry's index, and never shows a search half of a command.
//
// Concurrency model: one lock, held for one search or for the changes of one command. An index has no tasks, so it needs no shutdown.

using SimGraph.Runtime.Probes;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>A nearest neighbour index over one vector property of nodes. Thread-safe; calls are serialized.</summary>
[LongLived(RetentionReason.Data)]
public sealed class VectorIndex
{
    private const int PageSize = 256;
    private const int RecentMax = 1024;
    private readonly object _gate = new();
    private readonly string _key;
    private readonly VectorIndexOptions _options;
    private readonly VectorMeasure _measure;
    private readonly HnswGraph _graph;
    private readonly HashSet<ElementId> _unfit = [];
    private readonly MemoryPeak _memory;

    /// <summary>The latest changes of vectors, which are all those after the entry <see cref="_forgotten"/>.</summary>
    private readonly Queue<(ulong Index, ElementId Node)> _recent = new();
    private ulong _forgotten;
    private ulong _index;

    private VectorIndex(string key, VectorIndexOptions options, ulong index, MemoryLease memory)
    {
        _memory = new MemoryPeak(memory);
        _key = key;
        _options = options;
        _measure = new VectorMeasure(options.Distance, options.Dimensions);
        _graph = new HnswGraph(options, _measure);
        _index = _forgotten = index;
    }

    /// <summary>The index of the last log entry that has been applied.</summary>
    public ulong Index
    {
        get
        {
            lock (_gate)
            {
                return _index;
            }
        }
    }

    /// <summary>The number of searchable nodes.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _graph.Count;
            }
        }
    }

    /// <summary>
    /// The number of nodes that have the property but are not searchable, because the value is not a valid vector for this index.
    /// </summary>
    public int Unfit
    {
        get
        {
            lock (_gate)
            {
                return _unfit.Count;
            }
        }
    }

    /// <summary>Builds an index from a snapshot.</summary>
    /// <param name="view">The snapshot to index.</param>
    /// <param name="key">The property that holds the vectors.</param>
    /// <param name="options">The dimensions, metric and link parameters.</param>
    /// <param name="cancellation">Cancels the build.</param>
    /// <exception cref="QueryLimitException">More than <see cref="VectorIndexOptions.NodesMax"/> nodes have the property.</exception>
    public static Task<VectorIndex> BuildAsync(GraphView view, string key, VectorIndexOptions options, CancellationToken cancellation) =>
        BuildAsync(view, key, options, MemoryLease.Unlimited, cancellation);

    /// <summary>Builds an index that charges its memory to a lease. After a refusal, here or later, the index must be dropped.</summary>
    internal static async Task<VectorIndex> BuildAsync(
        GraphView view, string key, VectorIndexOptions options, MemoryLease memory, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(view);
        ArgumentException.ThrowIfNullOrEmpty(key);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        var index = new VectorIndex(key, options, view.Index, memory);
        await view.ScanNodesAsync(
            default,
            new ElementId(ulong.MaxValue),
            PageSize,
            node =>
            {
                cancellation.ThrowIfCancellationRequested();
                if (node.Properties.TryGet(key, out PropertyValue value))
                {
                    index.CheckRoom(1);
                    index.Set(node.Id, value);
                }

                return ValueTask.CompletedTask;
            },
            cancellation);
        return index;
    }

    /// <summary>
    /// Applies one notice from a <see cref="ChangeFeed"/>. The caller must pass every notice, in order, from a subscription that predates
    /// the snapshot of the build. Notices that the index already reflects are ignored.
    /// </summary>
    /// <returns>
    /// False if changes were missed, or if most vectors have been replaced since the build. The index is then unchanged and must be
    /// rebuilt.
    /// </returns>
    /// <exception cref="QueryLimitException">
    /// More than <see cref="VectorIndexOptions.NodesMax"/> nodes now have the property; the index is unchanged.
    /// </exception>
    public bool TryApply(ChangeNotice notice)
    {
        ArgumentNullException.ThrowIfNull(notice);
        lock (_gate)
        {
            if (notice.Last <= _index)
            {
                return true;
            }

            if (notice.Command is not { } command || notice.Outcome is not { } outcome || _graph.IsWorn)
            {
                return false;
            }

            SortedDictionary<ElementId, PropertyValue?> changes = PropertyChanges.Of(command, outcome, _key);
            CheckRoom(changes.Sum(change => (change.Value is null ? 0 : 1) - (Has(change.Key) ? 1 : 0)));
            foreach ((ElementId node, PropertyValue? value) in changes)
            {
                Set(node, value);
                _forgotten = _recent.Count == RecentMax ? _recent.Dequeue().Index : _forgotten;
                _recent.Enqueue((notice.Last, node));
            }

            _index = notice.Last;
            return true;
        }
    }

    /// <summary>Finds the approximate nearest nodes to a vector.</summary>
    /// <param name="vector">The target vector.</param>
    /// <param name="count">The number of nodes to find. Fewer are returned only if the index holds fewer.</param>
    /// <param name="efSearch">
    /// The number of candidates to keep, from <paramref name="count"/> to <see cref="VectorIndexOptions.CandidatesMax"/>. More candidates
    /// improve recall but take longer. If the index holds no more nodes than this, the result is exact.
    /// </param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <exception cref="ArgumentException">The vector is not valid for this index.</exception>
    public NearestAnswer Search(ReadOnlySpan<float> vector, int count, int efSearch, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(efSearch, count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(efSearch, VectorIndexOptions.CandidatesMax);
        return Answer(vector, count, target => _graph.Search(target, count, efSearch, cancellation));
    }

    /// <summary>Finds the exact nearest nodes to a vector by a full scan, which is slow for a large index.</summary>
    /// <param name="vector">The target vector.</param>
    /// <param name="count">
    /// The number of nodes to find, up to <see cref="VectorIndexOptions.CandidatesMax"/>. Fewer are returned only if the index holds fewer.
    /// </param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <exception cref="ArgumentException">The vector is not valid for this index.</exception>
    public NearestAnswer SearchExactly(ReadOnlySpan<float> vector, int count, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, VectorIndexOptions.CandidatesMax);
        return Answer(vector, count, target => _graph.SearchAll(target, count, cancellation));
    }

    /// <summary>
    /// Returns candidates for the nearest nodes in a state that may be ahead of the index or behind it, in the order of their ids. They
    /// include every node whose vector differs between the two. Returns null if those are unknown or too many.
    /// </summary>
    internal ElementId[]? FindCandidates(
        ReadOnlySpan<float> vector, int count, ulong state, ChangeNotice[] pending, CancellationToken cancellation)
    {
        lock (_gate)
        {
            SortedSet<ElementId> changed = [.. _recent.Where(change => change.Index > state).Select(static change => change.Node)];
            foreach (ChangeNotice notice in pending.Where(notice => notice.Last > _index && notice.First <= state))
            {
                if (notice.IsMissed || changed.Count > VectorIndexOptions.CandidatesMax)
                {
                    return null;
                }

                changed.UnionWith(PropertyChanges.Of(notice.Command!, notice.Outcome!, _key).Keys);
            }

            // The outdated vector of a changed node may take the place of a result.
            int wanted = count + changed.Count(_graph.Has);
            if (state < _forgotten || wanted > VectorIndexOptions.CandidatesMax)
            {
                return null;
            }

            changed.UnionWith(Search(vector, wanted, wanted, cancellation).Nodes.Select(static near => near.Node));
            return [.. changed];
        }
    }

    private NearestAnswer Answer(ReadOnlySpan<float> vector, int count, Func<float[], List<NearNode>> search)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        if (_measure.FindFault(vector) is { } fault)
        {
            throw new ArgumentException($"Invalid vector: {fault}.", nameof(vector));
        }

        float[] target = vector.ToArray();
        lock (_gate)
        {
            return new NearestAnswer(_index, search(target));
        }
    }

    private bool Has(ElementId node) => _graph.Has(node) || _unfit.Contains(node);

    private void CheckRoom(int more)
    {
        if (_graph.Count + _unfit.Count + more > _options.NodesMax)
        {
            throw new QueryLimitException(
                $"more than {_options.NodesMax} nodes have the property '{_key}': raise {nameof(VectorIndexOptions.NodesMax)}");
        }
    }

    private void Set(ElementId node, PropertyValue? value)
    {
        _memory.Raise(_graph.Bytes + ((long)_unfit.Count * SearchBudget.EntryBytes));
        _unfit.Remove(node);
        if (value is { Kind: PropertyKind.Vector } present && present.AsVector() is var vector && _measure.FindFault(vector) is null)
        {
            _graph.Set(node, vector);
            return;
        }

        _graph.Remove(node);
        if (value is not null)
        {
            _unfit.Add(node);
        }
    }
}
