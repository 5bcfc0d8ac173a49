using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Client;

/// <summary>A client's connection to one node, after its handshake.</summary>
internal interface IClientConnection
{
    NetworkAddress Address { get; }

    /// <summary>The node's cluster, as of the handshake; null if the node is of an older release, which does not name it.</summary>
    ClusterUid? Cluster { get; }

    /// <summary>Whether the connection should be replaced before the next request.</summary>
    bool IsDue(TimeSpan now, TimeSpan idleTimeout);

    /// <summary>Records that the connection was used.</summary>
    void Touch(TimeSpan now);

    /// <summary>Sends a request and waits for its response. After any failure, the caller must close the connection.</summary>
    Task<Fallible<ClientResponse>> TryAskAsync(ClientRequest request, CancellationToken cancellationToken);

    /// <summary>Closes the connection as soon as no other client has a request pending on it.</summary>
    Task CloseAsync();
}
