namespace SimGraph.Replication.Backup;

/// <summary>A backup could not be taken, continued, read or restored. The message gives the reason and the remedy.</summary>
public class BackupException(string message, Exception? innerException = null) : Exception(message, innerException);
