using SimGraph.Properties.Cluster.Plan;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Short plans whose only faults are flipped bits. States are flushed often and read from disk, so that tables matter too.
/// </summary>
internal static class DamagedFiles
{
    public static ClusterPlan Draw(ClusterPlan drawn, string profile, Func<string, int, int> draw)
    {
        PlannedDamage[] damage = PlannedDamage.Draw(draw);
        return new ClusterPlan
        {
            Nodes = draw("damage.nodes", 4) == 1 ? 5 : 3,
            Clients = 2,
            SafetyTime = TimeSpan.FromSeconds(2 + (3 * damage.Length)),
            ThinkTimeMax = TimeSpan.FromMilliseconds(400),
            FlushEntries = 4 << draw("damage.flush-entries", 4),
            ReadsFromDisk = true,
            HasSmallTables = draw("damage.small-tables", 2) == 1,
            ChancePoints = drawn.ChancePoints,
            Damage = damage,
        };
    }
}
