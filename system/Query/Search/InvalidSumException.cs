namespace SimGraph.Query;

/// <summary>A property that a search adds up has a value that is not a number.</summary>
public sealed class InvalidSumException(string message) : Exception(message);
