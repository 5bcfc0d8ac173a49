namespace SimGraph.Replication.Backup.Files;

/// <summary>A file as the manifest records it: the number of valid bytes, and their XxHash3.</summary>
internal readonly record struct BackupFileRecord(long Length, ulong Hash);
