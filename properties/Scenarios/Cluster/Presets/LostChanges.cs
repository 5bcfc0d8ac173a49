using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// The operator adds members to two voters. The leader's connections are reset when it flushes, so the acknowledgement of a change is
/// lost. A heartbeat then confirms the leader before the change is committed, and the leader must not yet report the new members.
/// </summary>
internal static class LostChanges
{
    private const int Spares = 2;
    private const int Resets = 8;

    /// <summary>The priorities make the first node the leader.</summary>
    private const int Leader = 1;

    private static readonly TimeSpan FirstChange = TimeSpan.FromSeconds(3);

    public static ClusterPlan Draw(ClusterPlan drawn, Func<string, int, int> draw) => new()
    {
        Nodes = 2,
        Priorities = 1,
        Spares = Spares,
        Operator = new()
        {
            Changes = [.. Enumerable.Repeat(new PlannedChange(FirstChange, ChangeKind.Grow, 0), Spares)], PollsMembers = true,
        },
        Clients = new() { Count = 1, ReadPercent = 100 },
        SafetyTime = FirstChange * 2,
        ChancePoints = drawn.ChancePoints,
        Triggers = [.. Enumerable.Range(0, Resets).Select(static flush => new TriggeredFault<MachineFaultKind>(
            FirstChange, "flush", Skip: flush, Machine: Leader, MachineFaultKind.ResetConnections, Argument: 0,
            Duration: TimeSpan.Zero))],
    };
}
