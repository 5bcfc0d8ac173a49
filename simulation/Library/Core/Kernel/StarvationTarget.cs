namespace SimGraph.Simulation.Kernel;

/// <summary>What a starvation without a name holds back. It is the fault's amount, modulo the number of these values.</summary>
internal enum StarvationTarget
{
    /// <summary>The task that caused the triggering event; otherwise the next task of the process that would run.</summary>
    Task,

    /// <summary>Only the next continuation of that task. Operations that the task runs concurrently continue.</summary>
    Operation,

    /// <summary>All tasks of one of the kinds that are alive. The rest of the amount selects the kind.</summary>
    Kind,

    /// <summary>All tasks in the scope of such a task, including those that start later.</summary>
    Scope,

    /// <summary>Every operation that continues after a read from the disk, in any task.</summary>
    Reads,

    /// <summary>In each task, only the next operation that continues after a read from the disk. Later reads overtake it.</summary>
    NextRead,
}
