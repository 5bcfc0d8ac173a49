namespace SimGraph.Properties.Cluster.Plan;

/// <summary>How nodes and clients find each other by discovery.</summary>
/// <param name="FoundersByNumber">Whether founders know only each other's ids, and clients know no member's address.</param>
/// <param name="MovePercent">The probability that a node restarts at another address.</param>
public sealed record FindingPlan(bool FoundersByNumber, int MovePercent);
