using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>Plans in which tasks of the nodes lag, and no random fault happens.</summary>
internal static class Starvations
{
    private const int Pairs = 4;
    private const int FlushEntries = 8;
    private const int AloneElectionTimeoutsMin = 3;
    private const int AloneElectionTimeoutsSpread = 20;

    // Longer than any election timeout of a plan, and shorter than the tree's timeout for a stalled write.
    private static readonly TimeSpan AloneMax = TimeSpan.FromSeconds(25);

    // No fault slows the clients down. Without pauses they write so much that one run can take minutes.
    private static readonly TimeSpan ThinkTimeMax = TimeSpan.FromMilliseconds(200);

    // Several elections must fit into a short run.
    private static readonly TimeSpan PairHeartbeatMax = TimeSpan.FromMilliseconds(50);

    /// <summary>Faults that change the role or the state of a lagging node: they hit that node, or the leader.</summary>
    private static readonly ImmutableArray<(MachineFaultKind Kind, bool HitsLeader)> SecondFaults =
    [
        (CutFromPeers, false), (CutFromPeers, false), (CutFromPeers, false), (Stop, false), (StopOnHungDisk, false),
        (Crash, true), (Crash, true), (Stop, true), (Stop, true), (CutFromPeers, true),
    ];

    // The check of progress cannot prolong a starvation, so a hang must outlast that check by itself. Healing ends it.
    private static readonly TimeSpan HangDuration = TimeSpan.FromHours(1);
    private static readonly TimeSpan HangWatchTime = TimeSpan.FromSeconds(8);

    /// <summary>
    /// Returns a plan with a few long starvations, one after the other, and a second fault within each. There are no other faults, because
    /// a starved task accumulates a backlog only while the cluster commits writes.
    /// </summary>
    public static ClusterPlan WithSecondFaults(ClusterPlan plan, string profile, Func<string, int, int> draw)
    {
        plan = new SeparateDraws(profile, draw).AddOptions(plan);
        var faults = new FaultDraws(profile, draw);
        double scale = Math.Min(1, PairHeartbeatMax / plan.HeartbeatInterval);
        TimeSpan election = plan.ElectionTimeout * scale;
        TimeSpan at = election * 4;
        int nodes = plan.Nodes > 5 ? 5 : 3;
        int readers = Math.Clamp(plan.Readers, 1, 2);
        var lines = new List<PlannedFault>();
        for (int pair = 0; pair < Pairs; pair++)
        {
            TimeSpan duration = (election * 4) + TimeSpan.FromMilliseconds(500 + draw("starve.pair.duration", 2_000));
            FaultTarget target = draw("starve.pair.leader", 4) == 0 ? FaultTarget.Leader : FaultTarget.Follower;
            var line = new PlannedFault(
                at, Starve, target, draw("starve.pair.ordinal", ClusterPlan.NodesMax), duration, faults.OfStarvedWork());
            (MachineFaultKind kind, bool hitsLeader) = SecondFaults[draw("starve.second.kind", SecondFaults.Length)];

            // Any follower may become the next leader, so all of them lag.
            int lagging = hitsLeader && target == FaultTarget.Follower ? nodes - 1 : 1;
            lines.AddRange(Enumerable.Range(line.Ordinal, lagging).Select(ordinal => line with { Ordinal = ordinal }));
            lines.Add(Within(line, draw) with { Kind = kind, Target = hitsLeader ? FaultTarget.Leader : target });
            at += duration + election;
        }

        return WithoutFaults(plan) with
        {
            Nodes = nodes,

            // Writers wait for a lagging state, so only readers can observe it.
            Readers = readers,
            Clients = Math.Max(plan.Clients, readers + 2),
            HeartbeatInterval = plan.HeartbeatInterval * scale,
            ElectionTimeout = election,
            SafetyTime = at,
            Faults = lines,
        };
    }

    /// <summary>Returns a plan whose only fault is that the leader's state lags. It must lead until that counts as a hang.</summary>
    public static ClusterPlan OfLeadersState(ClusterPlan plan, string profile, Func<string, int, int> draw)
    {
        TimeSpan at = plan.ElectionTimeout * 6;
        TimeSpan duration = plan.ElectionTimeout * (AloneElectionTimeoutsMin + draw("state-stalls.duration", AloneElectionTimeoutsSpread));
        duration = duration < AloneMax ? duration : AloneMax;
        return WithoutFaults(plan) with
        {
            KeepsLeader = true,
            SafetyTime = at + duration + plan.ElectionTimeout,
            ChancePoints = false,
            Changes = [],
            Priorities = 0,
            ClockDriftPartsPerMillionMax = 0,
            Faults = [new PlannedFault(at, Starve, FaultTarget.Leader, 0, duration, (int)StarvationTarget.Reads)],
        };
    }

    /// <summary>Returns a plan whose only fault is a leader that must hand over, because its reads hang or because it stops.</summary>
    public static ClusterPlan Handover(ClusterPlan plan, string profile, Func<string, int, int> draw)
    {
        var defaults = new ClusterPlan();
        TimeSpan at = (defaults.ElectionTimeout * 6) + TimeSpan.FromMilliseconds(draw("handover.at", 1_000));
        bool hangs = draw("handover.hangs", 2) == 0;
        bool followerFails = draw("handover.follower-fails", 2) == 0 && !hangs;
        ManeuverKind stop = followerFails ? ManeuverKind.LeaderStopsAsFollowerFails : ManeuverKind.LeaderStops;
        return WithoutFaults(plan) with
        {
            Nodes = followerFails ? 5 : 3,
            HeartbeatInterval = defaults.HeartbeatInterval,
            ElectionTimeout = defaults.ElectionTimeout,
            AppendBytesMax = defaults.AppendBytesMax,
            SafetyTime = at + (hangs ? HangWatchTime : defaults.ElectionTimeout),
            ChancePoints = false,
            Finding = null,
            Changes = [],
            Spares = 0,
            Priorities = 0,
            Faults = hangs ? [new PlannedFault(at, Starve, FaultTarget.Leader, 0, HangDuration, (int)StarvationTarget.Reads)] : [],
            Maneuvers = hangs ? [] : [new PlannedManeuver(at, stop, defaults.ElectionTimeout)],
        };
    }

    private static ClusterPlan WithoutFaults(ClusterPlan plan) => plan with
    {
        // A state in memory never waits, so it cannot lag. A short log also makes an absent node need a snapshot.
        FlushEntries = FlushEntries,
        ReadsFromDisk = true,
        ThinkTimeMax = ThinkTimeMax,
        LateJoinAt = TimeSpan.Zero,
        Network = new NetworkOptions { LatencyBase = plan.Network.LatencyBase },
        Disk = new DiskFaultOptions(),
        Maneuvers = [],
    };

    private static PlannedFault Within(PlannedFault starvation, Func<string, int, int> draw) => starvation with
    {
        At = starvation.At + (starvation.Duration * (10 + draw("starve.second.at", 20)) / 100),
        Duration = starvation.Duration * (10 + draw("starve.second.duration", 50)) / 100,
        Amount = draw("starve.second.amount", 60_000),
    };
}
