using SimGraph.Properties.Cluster.Plan;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Short plans in which a leader has not noticed its successors, and still has clients. The writers soon leave it, and the reader stays as
/// long as it is answered.
/// </summary>
internal static class DeposedLeaders
{
    public static ClusterPlan Draw(ClusterPlan drawn, string profile, Func<string, int, int> draw)
    {
        var plan = new ClusterPlan();
        TimeSpan at = plan.ElectionTimeout * 4;
        TimeSpan duration = plan.ElectionTimeout * (4 + draw("deposed-leaders.duration", 3));
        return plan with
        {
            Readers = 1,
            ReadPercent = 0,
            Counters = 1,
            RequestLimitPercent = 100,
            SafetyTime = at + (duration * 4),
            ChancePoints = drawn.ChancePoints,
            Maneuvers =
                [new(at, ManeuverKind.LeaderMissesTwoTerms, duration), new(at + (duration * 2), ManeuverKind.SlowLeaderStays, duration)],
        };
    }
}
