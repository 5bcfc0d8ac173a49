namespace SimGraph.Simulation.Kernel;

/// <summary>Learns from the scheduler which step or event has queued which other.</summary>
internal interface IStepOrder
{
    /// <summary>Returns what to keep with the work that the running step or event queues.</summary>
    object? Fork(object? trail);

    /// <summary>Is called with that result before the queued work runs, and returns the trail.</summary>
    object? Begin(object? kept);
}
