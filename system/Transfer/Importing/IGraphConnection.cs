using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Reads and writes a graph, one request at a time.</summary>
internal interface IGraphConnection
{
    /// <summary>Applies a command exactly once, or throws.</summary>
    Task<GraphOutcome> WriteAsync(GraphCommand command, CancellationToken cancellationToken);

    /// <summary>Runs a query against a state that includes every previously acknowledged write.</summary>
    Task<GraphAnswer> ReadAsync(GraphQuery query, CancellationToken cancellationToken);
}
