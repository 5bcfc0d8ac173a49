namespace SimGraph.Simulation.Kernel;

/// <summary>The kinds of failure. The value is the exit code of the command line.</summary>
public enum ViolationClass
{
    /// <summary>A safety property or an assertion of the scenario was violated.</summary>
    Safety = 2,

    /// <summary>The system did not make the required progress in time.</summary>
    Liveness = 3,

    /// <summary>A resource outlived a stop.</summary>
    Leak = 4,

    /// <summary>The run is not a function of its choices.</summary>
    Nondeterminism = 5,

    /// <summary>The system threw an unexpected exception.</summary>
    Unhandled = 6,

    /// <summary>The simulator failed, or a run exceeded its real time limit.</summary>
    Harness = 7,
}
