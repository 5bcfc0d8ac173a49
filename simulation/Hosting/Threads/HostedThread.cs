using SimGraph.Hosting.Processes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Threads;

/// <summary>
/// A thread that runs code of hosted programs: one that a program has started, or a worker of the pool, which serves all processes.
/// </summary>
internal sealed class HostedThread(string name)
{
    private int _waits;

    public string Name => name;

    /// <summary>Whose code it runs.</summary>
    public HostedProcess? Process { get; set; }

    /// <summary>The task under which its continuations are scheduled.</summary>
    public SimulatedTask? Task { get; set; }

    /// <summary>Passed when it may run.</summary>
    public NativeSemaphore NativeSemaphore { get; } = new();

    /// <summary>What the pool's worker is to run.</summary>
    public object? Work { get; set; }

    /// <summary>Whether the process may end while it runs.</summary>
    public bool IsBackground { get; set; }

    public bool HasEnded { get; set; }

    /// <summary>Whether its present or next wait throws.</summary>
    public bool IsInterrupted { get; set; }

    /// <summary>Class constructors that it is in.</summary>
    public int Initializers { get; set; }

    /// <summary>The stack that started it; null if nobody wants to know.</summary>
    public string? Origin { get; init; }

    /// <summary>What it waits for; null while it does not wait.</summary>
    public Func<bool>? Until { get; private set; }

    /// <summary>The same for people.</summary>
    public string WaitsFor { get; private set; } = string.Empty;

    /// <summary>True when the time of its last wait has run out.</summary>
    public bool TimedOut { get; private set; }

    /// <summary>Begins a wait and returns its number.</summary>
    public int BeginWait(Func<bool> until, string what)
    {
        WaitsFor = what;
        Until = until;
        TimedOut = false;
        return ++_waits;
    }

    /// <summary>Ends the wait of that number, if it still is the present one.</summary>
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
