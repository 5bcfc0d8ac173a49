using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Adapts a cluster client to <see cref="IGraphConnection"/>.</summary>
internal sealed class ClusterConnection(GraphClient client) : IGraphConnection
{
    public Task<GraphOutcome> WriteAsync(GraphCommand command, CancellationToken cancellationToken) =>
        client.WriteAsync(command, cancellationToken);

    public Task<GraphAnswer> ReadAsync(GraphQuery query, CancellationToken cancellationToken) =>
        client.ReadAsync(query, cancellationToken);
}
