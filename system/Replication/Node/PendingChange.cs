using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>A change of the membership that waits until a quorum of its voters holds an entry that is newer than the request.</summary>
internal sealed record PendingChange(ReplicaEvent Request, MembershipChange Change, LogPosition Entry, TimeSpan Deadline);
