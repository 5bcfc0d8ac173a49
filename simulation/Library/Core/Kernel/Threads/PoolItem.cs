namespace SimGraph.Simulation.Kernel.Threads;

/// <summary>A work item of a <see cref="SimulatedPool{TItem}"/>.</summary>
/// <param name="work">A task or an <see cref="IThreadPoolWorkItem"/>.</param>
/// <param name="owner">The worker in whose local queue the item is; null for the global queue.</param>
internal abstract class PoolItem(object work, object? owner)
{
    public object Work => work;

    public object? Owner => owner;

    /// <summary>The position in the backlog.</summary>
    public long Rank { get; set; }

    /// <summary>Its place among the tasks that their owners may take back.</summary>
    public LinkedListNode<PoolItem>? Inlinable { get; set; }

    public bool IsWaiting { get; set; }

    public bool IsTaken { get; set; }
}
