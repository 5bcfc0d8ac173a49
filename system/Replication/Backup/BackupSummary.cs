using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup;

/// <summary>Describes the backup in a folder.</summary>
/// <param name="Id">Identifies the backup.</param>
/// <param name="ClusterId">The source cluster.</param>
/// <param name="Base">The position of the base state: the earliest restore point.</param>
/// <param name="End">The last entry: the latest restore point.</param>
/// <param name="Bytes">Total size of the files, excluding the manifest.</param>
public sealed record BackupSummary(ulong Id, string ClusterId, LogPosition Base, LogPosition End, long Bytes);
