using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;

namespace SimGraph.Http;

/// <summary>The components that back the HTTP service of a read replica.</summary>
/// <param name="Replica">The replica to serve. It may start and stop before or after the service.</param>
/// <param name="Changes">Fed by that replica through a <see cref="Http.Changes.FollowerTap"/>.</param>
public sealed record FollowerParts(ReadReplica Replica, ChangeFeed Changes) : ProcessParts;
