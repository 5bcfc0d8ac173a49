namespace SimGraph.Simulation.Kernel;

/// <summary>Why the scheduler returned.</summary>
internal enum SchedulerEnd
{
    /// <summary>The world halted it: the scenario ended, or a violation was found.</summary>
    Halted,

    /// <summary>Nothing is ready and nothing is scheduled.</summary>
    Idle,

    /// <summary>The step limit was reached.</summary>
    StepLimit,

    /// <summary>The virtual time limit was reached.</summary>
    TimeLimit,

    /// <summary>The abort token was cancelled.</summary>
    Aborted,
}
