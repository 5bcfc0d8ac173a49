using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup.Restoring;

/// <summary>The state that results from a backup.</summary>
/// <param name="Position">The last entry that was applied.</param>
/// <param name="Digest">The digest of the state.</param>
internal readonly record struct RestoredState(LogPosition Position, UInt128 Digest);
