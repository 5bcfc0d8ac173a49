namespace SimGraph.Simulation.Linearizability.Models;

/// <summary>The value of a register; null before the first write.</summary>
internal readonly record struct RegisterState(long? Value);
