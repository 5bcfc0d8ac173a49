namespace SimGraph.Simulation.Kernel;

/// <summary>The ways in which a process ends.</summary>
public enum ProcessExitKind
{
    /// <summary>The program returned: a graceful stop, after which the ledger must be empty.</summary>
    Returned,

    /// <summary>The program threw, and the process aborted.</summary>
    Failed,

    /// <summary>
    /// The process was killed. Its memory is lost, written data stays in the page cache, and the kernel resets its connections.
    /// </summary>
    Crashed,

    /// <summary>The power was cut. The disk model decides which unflushed data survives; peers get no notification.</summary>
    PowerLost,
}
