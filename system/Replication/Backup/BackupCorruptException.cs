namespace SimGraph.Replication.Backup;

/// <summary>A file of a backup is damaged. The message names the file and the offset.</summary>
public sealed class BackupCorruptException(string path, long offset, string what)
    : BackupException($"the backup is damaged: {path}, offset {offset}: {what}; restore from another copy")
{
    public string Path => path;

    public long Offset => offset;
}
