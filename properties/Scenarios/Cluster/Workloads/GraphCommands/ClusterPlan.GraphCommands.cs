namespace SimGraph.Properties.Cluster.Plan;

public sealed partial record ClusterPlan
{
    /// <summary>The longest pause of a further client that sends all kinds of graph operations; zero for no such client.</summary>
    public TimeSpan GraphCommandPauseMax { get; init; }
}
