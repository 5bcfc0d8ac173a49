namespace SimGraph.Simulation.Kernel;

/// <summary>The kinds of resource that can outlive a stop.</summary>
internal enum LedgerKind
{
    /// <summary>A task started in a scope, or a program's main task.</summary>
    Task,

    /// <summary>A timer that has not fired for the last time and was not disposed.</summary>
    Timer,

    /// <summary>One end of a connection, open or being opened.</summary>
    Connection,

    /// <summary>A listener.</summary>
    Listener,

    /// <summary>An open file.</summary>
    FileHandle,

    /// <summary>A message socket.</summary>
    MessageSocket,

    /// <summary>A thread that the code has started, or a task that blocks its thread.</summary>
    Thread,

    /// <summary>A watcher of files that raises events.</summary>
    Watcher,
}
