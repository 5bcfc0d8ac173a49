namespace SimGraph.Simulation.Network;

/// <summary>A segment in transit in one direction of a connection.</summary>
/// <param name="Kind">The kind of segment.</param>
/// <param name="Length">Number of bytes, for data.</param>
/// <param name="Arrival">The virtual arrival time in ticks, unless delivery is blocked.</param>
/// <param name="Cause">The trace event that sent it.</param>
internal readonly record struct Flight(FlightKind Kind, int Length, long Arrival, long Cause);
