namespace SimGraph.Simulation.Trace;

/// <summary>How much an event tells about why something did not hold.</summary>
internal enum SummaryWeight
{
    /// <summary>Never shown: boots, connections, messages, calls of the disk.</summary>
    None,

    /// <summary>What networks do all the time: messages that arrive in parts.</summary>
    Detail,

    /// <summary>Restarts, ends of faults, phases.</summary>
    Course,

    /// <summary>What a program logs.</summary>
    Log,

    /// <summary>What a client did, or the scenario decided.</summary>
    Operation,

    /// <summary>A network or disk that is slow, or a connection that breaks.</summary>
    Trouble,

    /// <summary>A crash, a power loss, a partition, a pause, a disk that fails.</summary>
    Fault,

    /// <summary>A power loss that cost a write: the cause of much that fails long after it.</summary>
    Loss,

    /// <summary>What did not hold.</summary>
    Violation,
}
