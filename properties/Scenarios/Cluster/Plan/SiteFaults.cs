using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Interrupts procedures of several steps, such as the installation of a snapshot, by faults at rare sites.</summary>
internal static class SiteFaults
{
    private const int FlushEntriesMax = 20;

    // Without faults and pauses, clients write so much that one run can take minutes.
    private static readonly TimeSpan ThinkTimeMin = TimeSpan.FromMilliseconds(200);

    public static IReadOnlyList<TriggeredFault<MachineFaultKind>> Draw(FaultDraws faults, TimeSpan during) => faults.AtRareSites(
        during,
        [FailedDiskCall, SlowDiskCall, Crash, PowerLoss, Stop],
        [ResetConnections, ResetConnections, Crash, Stop, CutFromPeers]);

    public static ClusterPlan AddTo(ClusterPlan plan, string profile, Func<string, int, int> draw)
    {
        IReadOnlyList<TriggeredFault<MachineFaultKind>> faults = Draw(new FaultDraws(profile, draw), plan.SafetyTime);
        if (faults.Count == 0 || plan.Nodes < 3 || draw("sites.alone", 4) != 1)
        {
            return plan with { Triggers = [.. plan.Triggers, .. faults] };
        }

        // Each later election or restart may repair what an interruption has left. So some runs have no other faults, and a node that
        // joins late and needs a snapshot. The triggers wait for it, or the other nodes would use them up.
        TimeSpan join = plan.SafetyTime / 2;
        return plan with
        {
            Triggers = [.. faults.Select(fault => fault with { From = join })],
            Faults = [],
            Maneuvers = [],
            Changes = [],
            Priorities = 0,
            ThinkTimeMax = plan.ThinkTimeMax > ThinkTimeMin ? plan.ThinkTimeMax : ThinkTimeMin,
            Network = plan.Network with { Faults = new() },
            Disk = new(),
            LateJoinAt = join,
            FlushEntries = Math.Min(plan.FlushEntries, FlushEntriesMax),
        };
    }
}
