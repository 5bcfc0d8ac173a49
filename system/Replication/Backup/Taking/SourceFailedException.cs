namespace SimGraph.Replication.Backup.Taking;

/// <summary>A member does not serve the backup, or has stopped serving it; another member may succeed.</summary>
internal sealed class SourceFailedException(string message, Exception? innerException = null) : Exception(message, innerException);
