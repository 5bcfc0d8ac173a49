namespace SimGraph.Storage.Budgets;

/// <summary>A <see cref="MemoryBudget"/> has no room for a reservation.</summary>
/// <param name="wanted">The size that the lease would have had.</param>
/// <param name="leaseBytesMax">The size that a lease can reach.</param>
internal sealed class MemoryRefusedException(long wanted, long leaseBytesMax)
    : Exception(wanted > leaseBytesMax ? $"it needs more than {leaseBytesMax} bytes of memory" : "others are using the memory")
{
    /// <summary>True if the reservation can succeed once other leases have shrunk.</summary>
    public bool IsTemporary => wanted <= leaseBytesMax;
}
