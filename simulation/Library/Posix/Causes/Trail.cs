using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Causes;

/// <summary>The outcome of the latest operation of some work. It passes to continuations and woken threads.</summary>
internal sealed record Trail
{
    public static Trail Empty { get; } = new();

    /// <summary>Whether the operation has failed or timed out.</summary>
    public bool HasFailed { get; init; }

    /// <summary>The cause of that failure; null if no fault has touched the operation.</summary>
    public FaultMark? Fault { get; init; }

    /// <summary>The server whose answer the operation has received, and when.</summary>
    public (Machine Server, TimeSpan At)? Answer { get; init; }

    /// <summary>The latest exception since the operation.</summary>
    public Exception? Handled { get; init; }

    /// <summary>Whether the thread has slept since the operation, as it does when it polls for a lock.</summary>
    public bool HasSlept { get; init; }

    /// <summary>The last few timers that the work has set.</summary>
    public TimerStart[] Timers { get; init; } = [];
}
