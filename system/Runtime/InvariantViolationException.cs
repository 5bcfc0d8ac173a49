namespace SimGraph.Runtime;

/// <summary>An invariant was violated. This always indicates a bug, never an environmental condition, and must not be caught.</summary>
public sealed class InvariantViolationException(string message) : Exception(message);
