namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Why a thread of a run exists.</summary>
internal enum RunThreadKind
{
    /// <summary>It runs the loop of the scheduler, and so stands for a worker of the pool of every process.</summary>
    Worker,

    /// <summary>The code has started it.</summary>
    Started,

    /// <summary>It runs one task that has <see cref="TaskCreationOptions.LongRunning"/>.</summary>
    LongRunning,
}
