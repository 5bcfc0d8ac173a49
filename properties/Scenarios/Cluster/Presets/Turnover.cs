using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Short plans in which new members join and lead, while an old one may be absent. Disks stall briefly, and the old followers may have slow
/// links, so that a snapshot can overtake the commit of a change. There are no other faults, because a later election would hide that a
/// node cannot follow a leader it has never met.
/// </summary>
internal static class Turnover
{
    private const int DelayMilliseconds = 50;

    private static readonly TimeSpan FirstChange = TimeSpan.FromSeconds(3);

    public static ClusterPlan Draw(ClusterPlan drawn, string profile, Func<string, int, int> draw)
    {
        int spares = 1 + draw("turnover.spares", 2);
        var changes = new List<PlannedChange> { new(FirstChange, ChangeKind.Leave, draw("turnover.absent", 3)) };
        for (int spare = 0; spare < spares; spare++)
        {
            changes.Add(new PlannedChange(FirstChange, ChangeKind.Grow, 0));
            changes.Add(new PlannedChange(FirstChange, ChangeKind.Transfer, 0) { IsFollowUp = true });
        }

        int nodes = 2 + draw("turnover.nodes", 2);
        IEnumerable<PlannedFault> slowLinks = Enumerable.Range(0, nodes - 1).Select(static follower =>
            new PlannedFault(FirstChange, MachineFaultKind.Clog, FaultTarget.Follower, follower, FirstChange, DelayMilliseconds));
        return new ClusterPlan
        {
            Nodes = nodes,
            Spares = spares,
            Changes = changes,
            Faults = draw("turnover.slow-links", 3) > 0 ? [.. slowLinks] : [],
            Clients = 1,
            SafetyTime = FirstChange * (1 + spares),
            FlushEntries = 4,
            ChancePoints = drawn.ChancePoints,
            Disk = DiskFaultOptions.None with { StallPartsPerMillion = 30_000, StallTimeMax = TimeSpan.FromMilliseconds(200) },
        };
    }
}
