using SimGraph.Query;
using SimGraph.Replication.Node;
using SimGraph.Storage.Audit;

namespace SimGraph.Http;

/// <summary>The components that back the HTTP service of a node.</summary>
/// <param name="Node">The node to serve. It may start and stop before or after the service.</param>
/// <param name="Changes">Fed by that node through a <see cref="Http.Changes.ChangeTap"/>.</param>
public sealed record HttpParts(ReplicaNode Node, ChangeFeed Changes) : ProcessParts
{
    /// <summary>Records each write request before its change is made; null disables auditing.</summary>
    public AuditLog? Audit { get; init; }
}
