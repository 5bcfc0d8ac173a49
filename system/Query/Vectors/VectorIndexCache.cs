using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The most recently used vector indexes of one graph. They are closed when the owner scope stops. Thread-safe.</summary>
internal sealed class VectorIndexCache(TaskScope owner, ChangeFeed changes, long bytesMax = VectorIndexCache.DefaultBytesMax)
{
    /// <summary>Room for four indexes of the largest size.</summary>
    public const long DefaultBytesMax = 1280L << 20;

    private const int IndexesMax = 4;
    private readonly object _gate = new();
    private readonly MemoryBudget _memory = new(bytesMax);

    // The least recently used comes first.
    [LongLived(RetentionReason.VectorIndexes)]
    private readonly List<LiveVectorIndex> _indexes = [];

    /// <summary>The index for a target. If there is none yet, returns null and starts a build, unless one is running.</summary>
    public LiveVectorIndex? FindOrBuild(GraphStore store, VectorTarget target)
    {
        LiveVectorIndex added;
        lock (_gate)
        {
            _indexes.RemoveAll(static index => index.IsClosed);
            if (_indexes.Find(index => index.Serves(target)) is { } found)
            {
                _indexes.Remove(found);
                _indexes.Add(found);
                return found.Index is null ? null : found;
            }

            if (_indexes.Exists(static index => index.IsBuilding))
            {
                return null;
            }

            if (_indexes.Count == IndexesMax)
            {
                _indexes[0].Close();
            }

            added = new LiveVectorIndex(target, _memory);
            _indexes.Add(added);
        }

        try
        {
            owner.Run("vector-index", cancellation => added.RunAsync(store, changes, cancellation));
        }
        catch (ScopeStoppedException)
        {
            added.Close();
        }

        return null;
    }
}
