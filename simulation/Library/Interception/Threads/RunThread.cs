using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>A real thread of a run: that of the test, one that continues the scheduler's loop, or one that the code has started.</summary>
internal sealed class RunThread(Thread thread)
{
    // A worker stands for a thread of each process, so its pending interrupts name their processes. That of another thread is null.
    private readonly List<Incarnation?> _interrupts = [];

    public Thread Thread => thread;

    /// <summary>Is set when the thread gets the baton, or a question.</summary>
    public AutoResetEvent Signal { get; } = new(initialState: false);

    public RunThreadKind Kind { get; init; }

    /// <summary>Whether this worker stands for the main thread of a process, as it does until the program first awaits.</summary>
    public bool IsMain { get; set; }

    public bool IsOfPool => Kind == RunThreadKind.Worker && !IsMain;

    /// <summary>The process that has started it; null for a worker.</summary>
    public Incarnation? Starter { get; init; }

    public bool HasEnded { get; set; }

    /// <summary>The process whose code is blocked on it; null if none is.</summary>
    public Incarnation? Process { get; set; }

    /// <summary>Whether it belongs to a process that has ended.</summary>
    public bool IsOfEndedProcess => (Process ?? Starter) is { IsAlive: false };

    /// <summary>Whether it would continue now if it were woken.</summary>
    public bool CanRun => Process is null or { IsAlive: true, IsStarving: false, Machine.IsPaused: false };

    /// <summary>The task that resumes it; null unless it waits to be woken.</summary>
    public SimulatedTask? Waiter { get; set; }

    /// <summary>The subject of its wait, for reports.</summary>
    public string? WaitsFor { get; set; }

    /// <summary>The lock for which it waits without a time limit.</summary>
    public Lock? AwaitedLock { get; set; }

    /// <summary>Whether native code has called it, such as SQLite for a function. An exception must not pass that code.</summary>
    public bool IsInCallback { get; set; }

    /// <summary>Whether it is in a wait that <c>Thread.Interrupt</c> ends.</summary>
    public bool IsInterruptible { get; set; }

    /// <summary>Whether an interrupt is pending for the code that is blocked on it.</summary>
    public bool IsInterrupted => _interrupts.Contains(KeyOf(Process));

    /// <summary>Whether the pending interrupt has ended its current wait, so that a later signal is no longer for this thread.</summary>
    public bool IsWokenByInterrupt { get; set; }

    /// <summary>What a process has set for a worker. The real thread may be that of the test, which keeps its own settings.</summary>
    public WorkerSettings? Settings { get; set; }

    /// <summary>Whether an inlined runtime-async method is suspending its caller, only to resume it in the right context.</summary>
    public bool IsReturning { get; set; }

    /// <summary>The hash of the name of the class whose static constructor it runs; 0 if it runs none.</summary>
    public ulong Constructor { get; set; }

    public HeldLocks Locks => field ??= new();

    /// <summary>Whether it is preempted at a plain access.</summary>
    public bool IsAtAccess { get; set; }

    /// <summary>Whether the memory that it changes may be inconsistent. Must be asked on the thread itself.</summary>
    public bool IsInUpdate => IsAtAccess || Locks.IsAnyHeld;

    /// <summary>The turn in which it has last continued after a preemption.</summary>
    public long ResumedIn { get; set; } = -1;

    /// <summary>How long its busy wait has lasted since it has last waited for anything else.</summary>
    public (int Pauses, long Yields) BusyWait { get; set; }

    public void Interrupt(Incarnation caller)
    {
        if (!_interrupts.Contains(KeyOf(caller)))
        {
            _interrupts.Add(KeyOf(caller));
        }
    }

    /// <summary>Ends the interrupt that is pending for the code of the running process. Returns false if there is none.</summary>
    public bool TakeInterrupt() => _interrupts.Count > 0 && _interrupts.Remove(KeyOf(InterceptedRun.Current.Process.Incarnation));

    private Incarnation? KeyOf(Incarnation? process) => Kind == RunThreadKind.Worker ? process : null;
}
