namespace SimGraph.Simulation.Trace;

/// <summary>How relevant an event is to explaining a violation, in ascending order.</summary>
internal enum SummaryWeight
{
    /// <summary>Never shown: first boots, connections, messages, disk calls.</summary>
    None,

    /// <summary>Routine network behaviour, such as messages that arrive in parts.</summary>
    Detail,

    /// <summary>Restarts, ends of faults, phases.</summary>
    Lifecycle,

    /// <summary>Log output of a program.</summary>
    Log,

    /// <summary>A client's operation, or a note from the scenario.</summary>
    Operation,

    /// <summary>A network or disk that is slow, or a connection that breaks.</summary>
    Trouble,

    /// <summary>A crash, a power loss, a partition, a pause, a disk that fails.</summary>
    Fault,

    /// <summary>A power loss that lost a write, which often causes failures much later.</summary>
    Loss,

    Violation,
}
