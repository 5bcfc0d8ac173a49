namespace SimGraph.Query;

/// <summary>The weight of an edge is missing, negative, or not a finite number.</summary>
public sealed class InvalidWeightException(string message) : Exception(message);
