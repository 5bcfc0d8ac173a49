using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Plans in which a deposed leader returns with many entries that were never committed. With writes that wait for a quorum, it has at most
/// one for each client, so other runs rarely replace a long end of a log.
/// </summary>
internal static class DivergentLogs
{
    private const int Cuts = 3;

    // The check of progress needs some writes that wait for a quorum.
    private const int AsynchronousPercent = 93;

    // Few heartbeats keep the run cheap, and the delay of a healed link is short in comparison.
    private static readonly TimeSpan ElectionTimeout = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan BeforeStepDown = ElectionTimeout * 0.8;

    public static ClusterPlan Draw(ClusterPlan drawn, Func<string, int, int> draw)
    {
        var cuts = new List<PlannedFault>();
        TimeSpan at = ElectionTimeout * 1.6;
        for (int cut = 0; cut < Cuts; cut++)
        {
            TimeSpan duration = ElectionTimeout * (1.45 + (draw("divergent-logs.duration", 60) / 100.0));

            // After a cut alone, the delayed first append of the next leader replaces the entries. After a crash, a snapshot may.
            bool crashes = draw("divergent-logs.crash", 4) > 0;
            cuts.Add(new PlannedFault(at, CutFromPeers, FaultTarget.Leader, 0, crashes ? ElectionTimeout : duration, 0));
            if (crashes)
            {
                cuts.Add(new PlannedFault(at + BeforeStepDown, Crash, FaultTarget.Leader, 0, duration - BeforeStepDown, 0));
            }

            at += duration + (ElectionTimeout / 2);
        }

        return new ClusterPlan
        {
            SafetyTime = at,
            HeartbeatInterval = ElectionTimeout / 8,
            ElectionTimeout = ElectionTimeout,
            Clients = new()
            {
                Count = 2,
                ReadPercent = 0,
                ThinkTimeMax = TimeSpan.FromMilliseconds(1_000 + draw("divergent-logs.think-time", 1_000)),
            },
            Acknowledgements = new AcknowledgementPlan(WriteAcknowledgement.Quorum, ElectionTimeout, 0, AsynchronousPercent, 0),
            FlushEntries = 2 + draw("divergent-logs.flush-entries", 3),
            ChancePoints = drawn.ChancePoints,
            Faults = cuts,
            Triggers = [.. FaultSources.DrawAtInstallation(draw)],
        };
    }
}
