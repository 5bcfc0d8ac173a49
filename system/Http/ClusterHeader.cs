// Indexes and ids are valid only in one cluster, and a cluster that is created again reuses them. So a response names its cluster, and a
// client that keeps an index or an id can send that name back. A header does this for every route, and changes no body.

using SimGraph.Cluster.Consensus;

namespace SimGraph.Http;

/// <summary>Keeps a request from being answered from another cluster's history. Thread-safe.</summary>
/// <param name="cluster">The UID of the server's cluster; the default value while it is not known.</param>
/// <param name="conflict">Why a read replica's copy is not from the cluster that it should follow; null if nothing shows that.</param>
internal sealed class ClusterHeader(Func<ClusterUid> cluster, Func<string?> conflict)
{
    private const string Name = "SimGraph-Cluster";

    public Func<ClusterUid> Own => cluster;

    public HttpHead AddTo(HttpHead head) =>
        cluster() is { IsKnown: true } own ? head with { Headers = head.Headers.Add(new(Name, own.ToString())) } : head;

    /// <exception cref="HttpProblemException">The request names another cluster, or the server has no state that it may serve.</exception>
    public void Check(IHttpExchange exchange)
    {
        RequireNoConflict();
        if (exchange.Header(Name) is not { } wanted)
        {
            return;
        }

        ClusterUid own = cluster();
        if (!own.IsKnown)
        {
            throw new HttpProblemException(503, "no-state", $"this server does not know its cluster yet, so it cannot check {Name}");
        }

        if (!string.Equals(wanted, own.ToString(), StringComparison.OrdinalIgnoreCase))
        {
            throw new HttpProblemException(
                409, "other-cluster",
                $"this server belongs to the cluster {own}, not to the one in {Name}: indexes and ids from there mean nothing here");
        }
    }

    /// <exception cref="HttpProblemException">The copy of a read replica is from another history than its source.</exception>
    public void RequireNoConflict()
    {
        if (conflict() is { } reason)
        {
            throw new HttpProblemException(503, "other-history", reason);
        }
    }
}
