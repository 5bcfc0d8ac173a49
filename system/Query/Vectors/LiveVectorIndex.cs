using SimGraph.Runtime.Disk;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Query;

/// <summary>Builds a vector index and applies changes to it until it is closed or cannot keep up. Thread-safe.</summary>
internal sealed class LiveVectorIndex(VectorTarget target, MemoryBudget budget)
{
    private const int BytesMax = 256 << 20;
    private readonly TaskCompletionSource _built = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private VectorIndex? _index;
    private Subscription? _subscription;

    /// <summary>Null during the build, or if there are too many vectors.</summary>
    public VectorIndex? Index => Volatile.Read(ref _index);

    public bool IsBuilding => !_built.Task.IsCompleted;

    public bool IsClosed => _closed.Task.IsCompleted;

    public bool Serves(VectorTarget other) =>
        (other.Key, other.Vector.Length, other.Distance) == (target.Key, target.Vector.Length, target.Distance);

    public void Close() => _closed.TrySetResult();

    /// <inheritdoc cref="VectorIndex.FindCandidates"/>
    public ElementId[]? FindCandidates(ReadOnlySpan<float> vector, int count, ulong state, CancellationToken cancellation)
    {
        // The order matters: a notice that is no longer pending has either reached the index, or closed it.
        return Index is { } index && _subscription!.ListPending() is { } pending && !IsClosed
            ? index.FindCandidates(vector, count, state, pending, cancellation)
            : null;
    }

    public async Task RunAsync(GraphStore store, ChangeFeed changes, CancellationToken cancellation)
    {
        using MemoryLease memory = budget.Open();
        try
        {
            // Subscribing before the snapshot leaves no gap between the two.
            await using Subscription subscription = _subscription = changes.Subscribe("vector-index", ApplyAsync);
            await using CancellationTokenRegistration registration = cancellation.Register(Close);
            await BuildAsync(store, changes, memory, cancellation);
            await _closed.Task;
        }
        catch (Exception exception) when (exception is LsmException or DiskException
            or GraphStoreException or ObjectDisposedException or QueryLimitException)
        {
            QueryLog.VectorIndexFailed(changes.Logger, target.Key, exception);
        }
        finally
        {
            Close();
            Volatile.Write(ref _index, null);
        }
    }

    private async Task BuildAsync(GraphStore store, ChangeFeed changes, MemoryLease memory, CancellationToken cancellation)
    {
        var options = new VectorIndexOptions
        {
            Dimensions = target.Vector.Length,
            Distance = target.Distance,
            NodesMax = BytesMax / (HnswGraph.LinkBytes + (sizeof(float) * target.Vector.Length)),
        };
        try
        {
            using var view = new GraphView(store);
            Volatile.Write(ref _index, await VectorIndex.BuildAsync(view, target.Key, options, memory, cancellation));
        }
        catch (Exception exception) when (exception is QueryLimitException or MemoryRefusedException)
        {
            memory.Dispose();

            // Stay open without an index; otherwise every search would start the same build again.
            QueryLog.VectorIndexFailed(changes.Logger, target.Key, exception);
        }

        _built.TrySetResult();
    }

    private async Task ApplyAsync(ChangeNotice notice, CancellationToken cancellation)
    {
        // During the build, changes wait in the bounded queue of the subscription.
        await using CancellationTokenRegistration registration = cancellation.Register(() => _built.TrySetResult());
        await _built.Task;
        try
        {
            if (Index is { } index && !index.TryApply(notice))
            {
                Close();
            }
        }
        catch (Exception exception) when (exception is QueryLimitException or MemoryRefusedException)
        {
            Close();
        }
    }
}
