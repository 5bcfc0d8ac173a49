namespace SimGraph.Replication.Client;

/// <summary>A write was sent, but its outcome is unknown: it is applied either once or not at all.</summary>
public sealed class OutcomeUnknownException(string message, Exception? innerException = null) : Exception(message, innerException);
