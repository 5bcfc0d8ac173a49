using SimGraph.Properties.Http;

namespace SimGraph.Properties.Cluster.Plan;

public sealed partial record ClusterPlan
{
    /// <summary>HTTP services and their clients; null for none. What their plan says about the cluster itself is ignored here.</summary>
    public HttpPlan? Http { get; init; }
}
