namespace SimGraph.Simulation.Strategies;

/// <summary>A decision at which a continuation runs out of turn.</summary>
/// <param name="Decision">The zero-based number of the decision: of a step with two or more ready continuations.</param>
/// <param name="Offset">How far it is behind the one whose turn it is, in the ready list, wrapping around; at least 1.</param>
internal readonly record struct Preemption(int Decision, int Offset);
