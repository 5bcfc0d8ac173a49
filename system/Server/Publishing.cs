using SimGraph.Replication.Fanout.Publishing;
using SimGraph.ZeroMq;

namespace SimGraph.Server;

/// <summary>How a node publishes to read replicas.</summary>
/// <param name="Options">The ports and limits.</param>
/// <param name="Keys">The keys that protect those ports; null if they are open to every client.</param>
internal sealed record Publishing(PublisherOptions Options, CurveKeys? Keys);
