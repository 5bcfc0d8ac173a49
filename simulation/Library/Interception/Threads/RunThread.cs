using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>A real thread of a run: that of the test, one that continues the scheduler's loop, or one that the code has started.</summary>
internal sealed class RunThread(Thread thread)
{
    public Thread Thread => thread;

    /// <summary>Is set when the thread gets the baton, or a question.</summary>
    public AutoResetEvent Signal { get; } = new(initialState: false);

    /// <summary>Whether the code has started it.</summary>
    public bool IsOfProgram { get; init; }

    public bool HasEnded { get; set; }

    /// <summary>The process whose code is blocked on it; null if none is.</summary>
    public Incarnation? Process { get; set; }

    /// <summary>The task that resumes it; null unless it waits to be woken.</summary>
    public SimulatedTask? Waiter { get; set; }

    /// <summary>The subject of its wait, for reports.</summary>
    public string? WaitsFor { get; set; }

    public Lock? AwaitedLock { get; set; }

    /// <summary>The thread that held <see cref="AwaitedLock"/> at the last attempt; null if the wait has a time limit.</summary>
    public RunThread? LockHolder { get; set; }

    /// <summary>Whether native code has called it, such as SQLite for a function. An exception must not pass that code.</summary>
    public bool IsInCallback { get; set; }

    public bool IsInterrupted { get; set; }

    public HeldLocks Locks => field ??= new();

    /// <summary>The turn in which it has last continued after a preemption.</summary>
    public long ResumedIn { get; set; } = -1;

    /// <summary>Its pauses in a busy wait since it has last waited for anything else.</summary>
    public int Pauses { get; set; }
}
