namespace SimGraph.Query;

/// <summary>A query exceeded a limit. It fails instead of returning a partial result.</summary>
public sealed class QueryLimitException(string message) : Exception(message);
