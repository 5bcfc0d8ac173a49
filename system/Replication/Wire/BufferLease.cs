using SimGraph.Storage.Budgets;

namespace SimGraph.Replication.Wire;

/// <summary>Charges one direction of a client connection for buffers that exceed the size which it may always use.</summary>
/// <param name="Lease">A part of the memory of all client connections.</param>
/// <param name="OwnBytes">The size that is not charged, so that small requests and answers are never refused.</param>
internal sealed record BufferLease(MemoryLease Lease, int OwnBytes)
{
    /// <summary>The bytes and one copy of them, but no more than a lease can hold: any frame fits while there is no other.</summary>
    public long CostOf(long bytes) => bytes <= OwnBytes ? 0 : Math.Min(2 * bytes, Lease.BytesMax);
}
