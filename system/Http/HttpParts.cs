using SimGraph.Query;
using SimGraph.Replication.Node;
using SimGraph.Storage.Audit;

namespace SimGraph.Http;

/// <summary>What the HTTP service of a node answers from.</summary>
/// <param name="Node">Whose service it is. It may start and stop before or after.</param>
/// <param name="Changes">Told by that node, through a <see cref="Http.Changes.ChangeTap"/>.</param>
public sealed record HttpParts(ReplicaNode Node, ChangeFeed Changes) : ProcessParts
{
    /// <summary>Gets a line for each change that a client asks for, before the answer; null for none.</summary>
    public AuditLog? Audit { get; init; }
}
