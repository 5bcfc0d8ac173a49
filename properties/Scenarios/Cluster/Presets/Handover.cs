using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Plans whose only fault is a leader that must hand over, because it stops or because its reads hang. It must lead until they count as
/// hung.
/// </summary>
internal static class Handover
{
    // The check of progress cannot prolong a starvation, so a hang must outlast that check by itself. Healing ends it.
    private static readonly TimeSpan HangDuration = TimeSpan.FromHours(1);
    private static readonly TimeSpan HangWatchTime = TimeSpan.FromSeconds(8);

    public static ClusterPlan Draw(ClusterPlan drawn, Func<string, int, int> draw)
    {
        // A state in memory never waits, so it cannot hang.
        var plan = new ClusterPlan
        {
            Clients = new() { Count = 2 }, FlushEntries = 8, ReadsFromDisk = true, Acknowledgements = drawn.Acknowledgements,
        };
        TimeSpan at = (plan.ElectionTimeout * 6) + TimeSpan.FromMilliseconds(draw("handover.at", 1_000));
        if (draw("handover.hangs", 2) == 0)
        {
            var hang = new PlannedFault(at, MachineFaultKind.Starve, FaultTarget.Leader, 0, HangDuration, (int)StarvationTarget.Reads);
            return plan with { SafetyTime = at + HangWatchTime, Faults = [hang] };
        }

        bool followerFails = draw("handover.follower-fails", 2) == 0;
        ManeuverKind stop = followerFails ? ManeuverKind.LeaderStopsAsFollowerFails : ManeuverKind.LeaderStops;
        return plan with
        {
            Nodes = followerFails ? 5 : 3, SafetyTime = at + plan.ElectionTimeout, Maneuvers = [new(at, stop, plan.ElectionTimeout)],
        };
    }
}
