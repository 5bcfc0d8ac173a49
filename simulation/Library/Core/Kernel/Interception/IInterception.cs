namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>
/// What the package SimGraph.Interception adds to one run: the threads, timers, sockets, files and static fields of .NET.
/// </summary>
internal interface IInterception
{
    /// <summary>The addresses of its detours.</summary>
    nint[] Detours { get; }

    /// <summary>Runs the loop of the scheduler. If a step blocks, another thread continues the loop.</summary>
    SchedulerEnd Drive(Func<SchedulerEnd> loop);

    /// <summary>Is the first call of a process, and calls its program.</summary>
    Task StartAsync(Incarnation process, Func<Task> program);

    /// <summary>Begins a fault of system calls, and returns the action that ends it.</summary>
    Action Begin(Faults.MachineFaultKind kind, Machine machine);

    /// <summary>Receives each exception that a live process throws, before anything has caught it.</summary>
    void NoteThrown(Incarnation process, Exception exception);

    /// <summary>Whether a fault or a stop has reached the work that has created an exception. Nothing explains a mistake.</summary>
    bool Explains(Incarnation process, Exception exception);

    /// <summary>Whether a fault has failed or held up a call of the process within a time.</summary>
    bool IsDisturbed(Incarnation process, TimeSpan within);

    /// <summary>Waits until the errors that faults have caused cease, and fails the run if they do not.</summary>
    Task RecoverAsync();

    /// <summary>Adds what only the simulated system knows: about a violation, races, and the code that has run.</summary>
    RunResult Explain(RunResult result);
}
