using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Http.Imports;

/// <summary>Borrows a pooled client for each request of an import, so that other requests are not starved. Thread-safe.</summary>
internal sealed class PooledConnection(ClientPool clients, IProbes probes) : IGraphConnection
{
    /// <summary>False while the import has certainly changed nothing.</summary>
    public bool HasWritten { get; private set; }

    public Task<GraphOutcome> WriteAsync(GraphCommand command, CancellationToken cancellationToken)
    {
        probes.Reachable("http.import.step");
        HasWritten = true;
        return clients.UseAsync(client => client.WriteAsync(command, cancellationToken), cancellationToken);
    }

    public Task<GraphAnswer> ReadAsync(GraphQuery query, CancellationToken cancellationToken) =>
        clients.AskAsync(query, cancellationToken);
}
