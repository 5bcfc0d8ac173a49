using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Files;

/// <summary>An entry file as the manifest records it.</summary>
/// <param name="Previous">The entry before the file's first entry.</param>
/// <param name="Last">Its last entry.</param>
/// <param name="File">Length and hash.</param>
internal readonly record struct EntryFileRecord(LogPosition Previous, LogPosition Last, BackupFileRecord File);
