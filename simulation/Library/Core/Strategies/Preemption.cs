namespace SimGraph.Simulation.Strategies;

/// <summary>A decision at which a continuation runs out of turn.</summary>
/// <param name="Decision">The zero-based index among the steps that have two or more ready continuations.</param>
/// <param name="Offset">Its position in the ready list, counted cyclically from the default continuation; at least 1.</param>
internal readonly record struct Preemption(int Decision, int Offset);
