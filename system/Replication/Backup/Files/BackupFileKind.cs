namespace SimGraph.Replication.Backup.Files;

/// <summary>The content of a backup file. Values are part of the format.</summary>
internal enum BackupFileKind : byte
{
    /// <summary>The base state: each record is a chunk of pairs.</summary>
    Base = 1,

    /// <summary>Log entries, one per record.</summary>
    Entries = 2,
}
