using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;

namespace SimGraph.Http;

/// <summary>What the HTTP service of a read replica answers from.</summary>
/// <param name="Replica">Whose service it is. It may start and stop before or after.</param>
/// <param name="Changes">Told by that replica, through a <see cref="Http.Changes.FollowerTap"/>.</param>
public sealed record FollowerParts(ReadReplica Replica, ChangeFeed Changes) : ProcessParts;
