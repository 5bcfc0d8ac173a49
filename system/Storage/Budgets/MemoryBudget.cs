// Limits of counts and of sizes multiply: 256 requests of 8 MiB each exceed most heaps, and an OutOfMemoryException may strike any task. So
// code that allocates memory for a client must reserve it here first. The reservation fails if the budget is used up.
//
// A lease may grow only if it leaves four times its size free, or an eighth of the budget if that is less. Large consumers therefore cannot
// starve small ones, without any threshold between the two.
//
// Concurrency model: one lock guards the total and the size of every lease. One waiter at a time waits for a release; the others queue
// behind it.

using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Storage.Budgets;

/// <summary>The memory that one kind of work may use in a process. Thread-safe.</summary>
internal sealed class MemoryBudget(long bytesMax)
{
    private readonly object _gate = new();
    private readonly AsyncLock _turn = new();
    private readonly AsyncSignal _released = new();
    private long _used;
    private bool _wasRefused;

    /// <summary>The size that a lease can reach while no other one holds anything.</summary>
    public long LeaseBytesMax => bytesMax - (bytesMax / 8);

    public long Used => Volatile.Read(ref _used);

    /// <summary>Opens an empty lease, which the caller disposes.</summary>
    public MemoryLease Open() => new(this);

    /// <summary>Grows or shrinks a lease. A closed lease holds nothing, and is never refused.</summary>
    internal bool TryChange(MemoryLease lease, long bytes, bool closes = false)
    {
        bool mustWake;
        lock (_gate)
        {
            long change = lease.IsClosed ? 0 : closes ? -lease.Bytes : bytes;
            long held = lease.Bytes + change;
            Invariant.Check(held >= 0, "a lease gives back no more than it has reserved");
            if (change > 0 && bytesMax - _used - change < Math.Min(4 * held, bytesMax / 8))
            {
                _wasRefused = true;
                return false;
            }

            lease.Bytes = held;
            lease.IsClosed |= closes;
            Volatile.Write(ref _used, _used + change);
            mustWake = _wasRefused && change < 0;
            _wasRefused &= !mustWake;
        }

        if (mustWake)
        {
            _released.Set();
        }

        return true;
    }

    internal async Task WaitToGrowAsync(MemoryLease lease, long bytes, CancellationToken cancellation)
    {
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellation);
        while (!TryChange(lease, bytes))
        {
            await _released.WaitAsync(cancellation);
        }
    }
}
