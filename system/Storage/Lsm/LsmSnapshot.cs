using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm.Tree;

namespace SimGraph.Storage.Lsm;

/// <summary>
/// The tree as of one sequence. Until the snapshot is disposed, compaction keeps the versions visible to it. Thread-safe.
/// </summary>
public sealed class LsmSnapshot : IDisposable
{
    private readonly TreeCore _core;
    private readonly IDisposable? _lease;
    private int _disposed;

    internal LsmSnapshot(TreeCore core)
    {
        _core = core;
        Sequence = core.AddSnapshot();
        _lease = StopObserver.Current?.BeginLease("a snapshot");
    }

    /// <summary>The snapshot includes all batches up to this sequence, and no later ones.</summary>
    public ulong Sequence { get; }

    /// <summary>Releases the snapshot. Idempotent; cursors that were opened with it are unaffected.</summary>
    public void Dispose()
    {
        _lease?.Dispose();
        if (Interlocked.Exchange(ref _disposed, 1) == 0)
        {
            _core.RemoveSnapshot(Sequence);
        }
    }

    internal void CheckOpen(TreeCore core)
    {
        ObjectDisposedException.ThrowIf(Volatile.Read(ref _disposed) != 0, this);
        if (!ReferenceEquals(core, _core))
        {
            throw new ArgumentException("the snapshot belongs to another tree");
        }

        if (Sequence < core.ReplacedAt)
        {
            throw new LsmSnapshotGoneException(Sequence, core.ReplacedAt);
        }
    }
}
