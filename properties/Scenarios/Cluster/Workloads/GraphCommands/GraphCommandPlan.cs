namespace SimGraph.Properties.Cluster.Plan;

/// <summary>A client that sends all kinds of graph operations.</summary>
public sealed record GraphCommandPlan
{
    /// <summary>The longest pause between two commands.</summary>
    public TimeSpan PauseMax { get; init; } = TimeSpan.FromMilliseconds(300);
}
