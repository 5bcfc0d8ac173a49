namespace SimGraph.Replication.Backup;

/// <summary>
/// No member still holds the entries that follow a backup's end. The backup stays valid, but a new one needs its own folder.
/// </summary>
public sealed class BackupGapException(string message) : BackupException(message);
