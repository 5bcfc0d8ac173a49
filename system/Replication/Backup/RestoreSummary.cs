using SimGraph.Storage.Log;

namespace SimGraph.Replication.Backup;

/// <summary>The result of a restore.</summary>
/// <param name="From">The backup.</param>
/// <param name="Position">The last restored entry of the old cluster; each node's state is at this position.</param>
/// <param name="Digest">Hash of that state, equal to that of every member of the old cluster at this position.</param>
/// <param name="Membership">Position of the next entry, which defines the new cluster and is in each node's log.</param>
public sealed record RestoreSummary(BackupSummary From, LogPosition Position, UInt128 Digest, LogPosition Membership);
