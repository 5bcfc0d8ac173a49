using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>One or more faults of the same kind that have occurred in a run.</summary>
/// <param name="Name">The kind, such as <c>network.reset</c> or <c>PowerLoss</c>.</param>
/// <param name="Event">The event of the last one; null if this kind has no event.</param>
/// <param name="Count">Their number.</param>
internal sealed record OccurredFault(string Name, TraceRecord? Event, int Count);
