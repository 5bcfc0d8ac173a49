namespace SimGraph.Simulation.Linearizability.Queues;

/// <summary>An operation on a queue.</summary>
/// <param name="IsEnqueue">False for a dequeue.</param>
/// <param name="Value">Null for a dequeue that found the queue empty, or whose outcome is unknown.</param>
internal sealed record QueueAction(bool IsEnqueue, string? Value);
