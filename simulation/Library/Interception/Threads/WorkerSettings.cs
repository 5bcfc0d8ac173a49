using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>The properties of a worker's <see cref="Thread"/>, as one process sees them.</summary>
internal sealed record WorkerSettings(Incarnation Process, string? Name = null, ThreadPriority Priority = ThreadPriority.Normal);
