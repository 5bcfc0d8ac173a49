namespace SimGraph.Storage.Budgets;

/// <summary>The part of a <see cref="MemoryBudget"/> that one consumer holds. Disposal returns all of it. Thread-safe.</summary>
/// <param name="budget">Null for a lease that counts nothing.</param>
internal sealed class MemoryLease(MemoryBudget? budget) : IDisposable
{
    private long _bytes;

    /// <summary>For work that does not compete with that of other clients, such as a command-line export.</summary>
    public static MemoryLease Unlimited { get; } = new(budget: null);

    /// <summary>The size that this lease can reach while no other one holds anything.</summary>
    public long BytesMax => budget?.LeaseBytesMax ?? long.MaxValue;

    /// <summary>Written only under the lock of the budget.</summary>
    public long Bytes
    {
        get => Volatile.Read(ref _bytes);
        set => Volatile.Write(ref _bytes, value);
    }

    /// <summary>Used only under the lock of the budget.</summary>
    public bool IsClosed { get; set; }

    public bool TryReserve(long bytes) => bytes == 0 || budget is null || budget.TryChange(this, bytes);

    /// <exception cref="MemoryRefusedException">The budget has no room.</exception>
    public void Reserve(long bytes)
    {
        if (!TryReserve(bytes))
        {
            throw new MemoryRefusedException(Bytes + bytes, BytesMax);
        }
    }

    /// <summary>Waits for room. To rule out a deadlock, only an empty lease may wait, and for at most <see cref="BytesMax"/>.</summary>
    public Task ReserveAsync(long bytes, CancellationToken cancellation) =>
        TryReserve(bytes) ? Task.CompletedTask : budget!.WaitToGrowAsync(this, bytes, cancellation);

    public void Release(long bytes) => TryReserve(-bytes);

    public void Dispose() => budget?.TryChange(this, 0, closes: true);
}
