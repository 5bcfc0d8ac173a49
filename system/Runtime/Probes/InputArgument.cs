namespace SimGraph.Runtime.Probes;

/// <summary>An argument of a recorded call.</summary>
/// <param name="Name">The stable, lower-case name of the argument.</param>
/// <param name="Values">A single number, or one number per item.</param>
public readonly record struct InputArgument(string Name, IReadOnlyList<long> Values);
