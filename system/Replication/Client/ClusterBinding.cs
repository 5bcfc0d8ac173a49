// A cluster that is created again under the same name reuses its log indexes, and so the ids of sessions and elements. An id that a program
// has kept would name something else there. So a client belongs to the first cluster that serves it. The first node that it reaches would
// not do: that may be left over from an earlier one.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Client;

/// <summary>Keeps the requests of one client within one cluster. Not thread-safe.</summary>
internal sealed class ClusterBinding(ClientOptions options)
{
    private ClusterUid _served;

    /// <summary>The reason to send no request over a connection; null if there is none.</summary>
    public HandshakeRefusedException? Refuse(IClientConnection connection)
    {
        if (connection.Cluster is not { } found)
        {
            return null;
        }

        if (!found.IsKnown)
        {
            return new HandshakeRefusedException(
                $"{connection.Address} has not joined a cluster yet; 'simgraph-server init' creates a new one", isFinal: false);
        }

        ClusterUid own = options.OwnCluster?.Invoke() ?? default;
        ClusterUid wanted = own.IsKnown && own != found ? own : _served;
        return !wanted.IsKnown || wanted == found ? null : new HandshakeRefusedException(
            $"{connection.Address} belongs to another cluster of the name '{options.ClusterId}' ({found}, not {wanted}); "
                + "if the cluster was created again, discard the ids that you have kept, and create a new client",
            isFinal: true);
    }

    /// <summary>Records that a request was served over a connection that <see cref="Refuse"/> has accepted.</summary>
    public void Served(IClientConnection connection) => _served = connection.Cluster is { IsKnown: true } found ? found : _served;
}
