namespace SimGraph.Simulation.Kernel;

/// <summary>
/// An event at a virtual time, such as a timer, a delivery, or the completion of a disk operation. It can be reused after it has fired or
/// been cancelled.
/// </summary>
internal abstract class ScheduledEvent
{
    internal const int NotScheduled = -1;

    internal int HeapIndex { get; set; } = NotScheduled;

    internal long Cause { get; set; }

    internal object? Trail { get; set; }

    /// <summary>The ticks with which it was scheduled.</summary>
    internal long Delay { get; set; }

    /// <summary>True while the event is pending in the scheduler.</summary>
    public bool IsScheduled => HeapIndex != NotScheduled;

    /// <summary>
    /// Fires the event. It runs outside any task: it may complete waits, schedule events and change the world, but must not await.
    /// </summary>
    protected internal abstract void Fire();
}
