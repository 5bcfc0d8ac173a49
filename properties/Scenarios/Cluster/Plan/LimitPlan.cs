using SimGraph.Replication.Node;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Limits of the nodes that are low enough for a run to reach them. Zero keeps the default.</summary>
/// <param name="InboxEvents">Events queued for the event loop.</param>
/// <param name="OutboxBytes">Bytes queued for a peer.</param>
/// <param name="PipelinedRequests">Unanswered requests of one connection.</param>
/// <param name="ClientConnections">Open connections of clients.</param>
/// <param name="PendingHandshakes">Accepted connections in their handshake.</param>
/// <param name="IdleLimit">The time after which a silent connection is closed.</param>
public sealed record LimitPlan(
    int InboxEvents, int OutboxBytes, int PipelinedRequests, int ClientConnections, int PendingHandshakes, TimeSpan IdleLimit)
{
    internal ReplicaOptions ApplyTo(ReplicaOptions options) => options with
    {
        InboxEventsMax = InboxEvents > 0 ? InboxEvents : options.InboxEventsMax,
        OutboxBytesMax = OutboxBytes > 0 ? OutboxBytes : options.OutboxBytesMax,
        PipelinedRequestsMax = PipelinedRequests > 0 ? PipelinedRequests : options.PipelinedRequestsMax,
        ClientConnectionsMax = ClientConnections > 0 ? ClientConnections : options.ClientConnectionsMax,
        PendingHandshakesMax = PendingHandshakes > 0 ? PendingHandshakes : options.PendingHandshakesMax,
        IdleLimit = IdleLimit > options.ElectionTimeout ? IdleLimit : options.IdleLimit,
    };
}
