using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix.Causes;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>A thread that runs hosted code: either a thread that a program started, or a pool worker.</summary>
internal sealed class HostedThread
{
    private readonly HotPoints _hotPoints = new();
    private readonly HotPoints _hotPointsOfInitializers = new();
    private int _waits;

    public HostedThread(string name) => (Name, Allocations) = (name, new AllocationMeter(this));

    public string Name { get; }

    /// <summary>The process whose code the thread runs.</summary>
    public HostedProcess? Process { get; set; }

    /// <summary>The task under which the thread's continuations are scheduled.</summary>
    public SimulatedTask? Task { get; set; }

    /// <summary>Signaled when the thread may run.</summary>
    public NativeSemaphore NativeSemaphore { get; } = new();

    /// <summary>The work item assigned to a pool worker.</summary>
    public object? Work { get; set; }

    /// <summary>What the thread is running; null unless the process runs tests.</summary>
    public Strand? Strand { get; set; }

    /// <summary>The thread or its current work item, for the race detector; null unless races are detected.</summary>
    public Actor? Actor { get; set; }

    public AddressOwners Addresses { get; } = new();

    public AllocationMeter Allocations { get; }

    /// <summary>Static constructors have their own, because they run at other times in a warm process.</summary>
    public HotPoints HotPoints => Initializers > 0 ? _hotPointsOfInitializers : _hotPoints;

    public BusyLoops.Loop? BusyLoop { get; set; }

    public Trail Trail { get; set; } = Trail.Empty;

    /// <summary>The trail of the thread whose step has ended the last wait.</summary>
    public Trail? WokenBy { get; set; }

    public bool HasEnded { get; set; }

    /// <summary>Whether the current or next interruptible wait throws.</summary>
    public bool IsInterrupted { get; set; }

    /// <summary>The nesting depth of static constructors on this thread.</summary>
    public int Initializers { get; set; }

    /// <summary>The stack that started the thread; null unless leak checks are enabled.</summary>
    public StackTrace? Origin { get; init; }

    /// <summary>The wait condition; null while the thread is not waiting.</summary>
    public Func<bool>? Until { get; private set; }

    /// <summary>A description of the wait condition, for reports.</summary>
    public string WaitsFor { get; private set; } = string.Empty;

    /// <summary>The last <see cref="Lock"/> that the thread could not enter at once.</summary>
    public object? ContendedLock { get; set; }

    /// <summary>While the thread waits for a lock: returns whether the calling thread holds that lock.</summary>
    public Func<bool>? HoldsAwaitedLock { get; set; }

    /// <summary>The race detector's name of the lock for which the thread waits without a timeout.</summary>
    public string? AwaitedLock { get; set; }

    /// <summary>Whether the thread sleeps, or waits for a lock, a handle or a thread.</summary>
    public bool IsInManagedWait { get; set; }

    /// <summary>The virtual time at which the last wait began.</summary>
    public TimeSpan WaitingSince { get; set; }

    /// <summary>Whether the last wait has a timeout.</summary>
    public bool HasTimeout { get; set; }

    /// <summary>Whether the last wait timed out.</summary>
    public bool TimedOut { get; private set; }

    /// <summary>Begins a wait and returns its number.</summary>
    public int BeginWait(Func<bool> until, string what)
    {
        WaitsFor = what;
        Until = until;
        TimedOut = false;
        return ++_waits;
    }

    /// <summary>Times out the wait with this number, if it is still in progress.</summary>
    public bool TryTimeOut(int wait)
    {
        if (_waits != wait || Until is null)
        {
            return false;
        }

        TimedOut = true;
        Until = null;
        return true;
    }

    public void EndWait() => Until = null;
}
