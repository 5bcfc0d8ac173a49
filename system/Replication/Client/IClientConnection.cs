using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Client;

/// <summary>A client's connection to one node, after its handshake.</summary>
internal interface IClientConnection
{
    /// <summary>The node's address.</summary>
    NetworkAddress Address { get; }

    /// <summary>Whether the next request is to go over another connection.</summary>
    bool IsDue(TimeSpan now, TimeSpan idleLimit);

    /// <summary>It was used.</summary>
    void Touch(TimeSpan now);

    /// <summary>Sends a request and waits for its response. Whatever it throws, the caller must close the connection.</summary>
    Task<ClientResponse> AskAsync(ClientRequest request, CancellationToken cancellationToken);

    /// <summary>Closes it, as soon as no request of another client waits.</summary>
    Task CloseAsync();
}
