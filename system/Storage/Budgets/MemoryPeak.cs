namespace SimGraph.Storage.Budgets;

/// <summary>
/// Keeps room in a lease for the largest of a series of things that replace each other, such as pages. Thread-safe: concurrent calls may
/// reserve too much, but never too little.
/// </summary>
internal sealed class MemoryPeak(MemoryLease lease)
{
    private long _bytes;

    /// <exception cref="MemoryRefusedException">The budget has no room.</exception>
    public void Raise(long bytes)
    {
        long missing = bytes - Volatile.Read(ref _bytes);
        if (missing > 0)
        {
            lease.Reserve(missing);
            Interlocked.Add(ref _bytes, missing);
        }
    }
}
