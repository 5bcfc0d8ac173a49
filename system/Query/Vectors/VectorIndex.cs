// Finds the nodes whose vectors are near to one. An index is built from one state of the graph and then told of each change, so it always
// has the state after one log entry, says which, and no search sees half a command.
//
// Concurrency model: one lock, held for one search or for the changes of one command. An index has no tasks, so nothing of it can outlive
// anything.

using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The vectors that nodes have as one property, by nearness. Thread-safe; calls take turns.</summary>
public sealed class VectorIndex
{
    private const int PageSize = 256;
    private readonly object _gate = new();
    private readonly string _key;
    private readonly VectorIndexOptions _options;
    private readonly VectorMeasure _measure;
    private readonly HnswGraph _graph;
    private readonly HashSet<ElementId> _unfit = [];
    private ulong _index;

    private VectorIndex(string key, VectorIndexOptions options, ulong index)
    {
        _key = key;
        _options = options;
        _measure = new VectorMeasure(options.Distance, options.Dimensions);
        _graph = new HnswGraph(options, _measure);
        _index = index;
    }

    /// <summary>Index of the last log entry that is in it.</summary>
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

    /// <summary>Nodes that can be found.</summary>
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
    /// Nodes that have the property and cannot be found: its value is no vector, or one to which no distance can be measured.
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

    /// <summary>Builds the index of a state.</summary>
    /// <param name="view">The state.</param>
    /// <param name="key">The property that has the vectors.</param>
    /// <param name="options">What the vectors are, and how well they are linked.</param>
    /// <param name="cancellation">Ends it; there is no index then.</param>
    /// <exception cref="QueryLimitException">More than <see cref="VectorIndexOptions.NodesMax"/> nodes have the property.</exception>
    public static async Task<VectorIndex> BuildAsync(
        GraphView view, string key, VectorIndexOptions options, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(view);
        ArgumentException.ThrowIfNullOrEmpty(key);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        var index = new VectorIndex(key, options, view.Index);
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
    /// Brings it up to date by one notice of a <see cref="ChangeFeed"/>; every notice of a subscription that is older than the view from
    /// which it was built must come, in order. What is in it already changes nothing.
    /// </summary>
    /// <returns>False when changes were missed, or when most vectors have been replaced since it was built: it stays as it is, and another
    /// one must be built.</returns>
    /// <exception cref="QueryLimitException">More than <see cref="VectorIndexOptions.NodesMax"/> nodes have the property now; the index
    /// stays as it was.</exception>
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
            }

            _index = notice.Last;
            return true;
        }
    }

    /// <summary>Finds the nodes whose vectors are nearest to one, or nearly so.</summary>
    /// <param name="vector">What to search for.</param>
    /// <param name="count">How many nodes to find; there are fewer only if fewer are in the index.</param>
    /// <param name="efSearch">
    /// Candidates that are kept on the way, from <paramref name="count"/> to <see cref="VectorIndexOptions.CandidatesMax"/>: more find
    /// what a few miss, and take more time. When there are no more nodes than that, the answer is exact.
    /// </param>
    /// <param name="cancellation">Ends it; there is no answer then.</param>
    /// <exception cref="ArgumentException">No distance to the vector can be measured.</exception>
    public NearestAnswer Search(ReadOnlySpan<float> vector, int count, int efSearch, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(efSearch, count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(efSearch, VectorIndexOptions.CandidatesMax);
        return Answer(vector, count, target => _graph.Search(target, count, efSearch, cancellation));
    }

    /// <summary>Finds the nodes whose vectors are nearest to one by a look at all: exact, and slow where there are many.</summary>
    /// <param name="vector">What to search for.</param>
    /// <param name="count">How many nodes to find, up to <see cref="VectorIndexOptions.CandidatesMax"/>; there are fewer only if fewer are
    /// in the index.</param>
    /// <param name="cancellation">Ends it; there is no answer then.</param>
    /// <exception cref="ArgumentException">No distance to the vector can be measured.</exception>
    public NearestAnswer SearchExactly(ReadOnlySpan<float> vector, int count, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, VectorIndexOptions.CandidatesMax);
        return Answer(vector, count, target => _graph.SearchAll(target, count, cancellation));
    }

    private NearestAnswer Answer(ReadOnlySpan<float> vector, int count, Func<float[], List<NearNode>> search)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        if (_measure.FindFault(vector) is { } fault)
        {
            throw new ArgumentException($"Nothing is near to the vector: {fault}.", nameof(vector));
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
