using SimGraph.Properties.Fanout;

namespace SimGraph.Properties.Cluster.Plan;

public sealed partial record ClusterPlan
{
    /// <summary>
    /// Read replicas and forwarding clients; null for none. What their plan says about the cluster itself is ignored here.
    /// </summary>
    public FanoutPlan? Replicas { get; init; }
}
