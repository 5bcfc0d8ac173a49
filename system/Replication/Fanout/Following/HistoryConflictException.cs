namespace SimGraph.Replication.Fanout.Following;

/// <summary>A read replica's copy is not from the history of the member that it follows. The message is the evidence.</summary>
internal sealed class HistoryConflictException(string message) : Exception(message);
