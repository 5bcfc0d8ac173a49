namespace SimGraph.Properties.Cluster.Plan;

/// <summary>What the operator does to the members.</summary>
public sealed record OperatorPlan
{
    /// <summary>The operator's changes, in order of time.</summary>
    public IReadOnlyList<PlannedChange> Changes { get; init; } = [];

    /// <summary>Whether the operator's two tasks share one client.</summary>
    public bool SharesAdministrator { get; init; }

    /// <summary>Whether the operator reads the membership so often that a read meets each change before its commit.</summary>
    public bool PollsMembers { get; init; }
}
