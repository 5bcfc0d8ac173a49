// What is drawn after everything else, each thing by names of its own: whether a run has it changes nothing else in its plan, so a new
// kind of fault leaves the seeds as they are.

using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Adds large commands, small logs, and lines of separately drawn kinds to the fault script.</summary>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
/// <param name="draw">Answers a named draw with a number from 0 to below the bound.</param>
internal sealed class SeparateDraws(string profile, Func<string, int, int> draw)
{
    private const int LinesMax = 3;
    private const int DurationElectionTimeoutsMax = 12;
    private const int AmountMax = 100_000;
    private const int LargeBytesLeast = 4 * 1024;
    private const int LargeBytesMost = (1024 - 4) * 1024;
    private const int LargePercentBytes = 4 * 1024 * 1024;

    private const int StallElectionTimeoutsMin = 3;
    private const int StallElectionTimeoutsSpread = 20;

    // Longer than any election timeout of a plan, and shorter than a tree waits for room.
    private static readonly TimeSpan StallMax = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan StallThinkTimeMin = TimeSpan.FromMilliseconds(200);

    // Long enough for the leader to cut its log after the last entry of an absent follower.
    private static readonly TimeSpan AbsenceTime = TimeSpan.FromSeconds(8);

    /// <summary>Adds them to some of the runs with faults.</summary>
    public ClusterPlan AddTo(ClusterPlan plan) => profile == Profiles.Performance ? plan
        : draw("state-stalls", 20) == 0 ? StallState(plan)
        : AddLimits(AddOptions(AddMoves(AddSites(AddTriggers(AddDisks(AddSizes(AddNetwork(AddFaults(plan)))))))));

    /// <summary>A run whose maneuvers nothing disturbs stays so.</summary>
    private static bool IsCalm(ClusterPlan plan) => plan.Maneuvers.Count > 0 && plan.Faults.Count == 0;

    private ClusterPlan AddTriggers(ClusterPlan plan) => IsCalm(plan) ? plan : plan with
    {
        Triggers = new FaultDraws(profile, draw)
            .AtEvents(plan.SafetyTime, ClusterProbes.OfNodes, [.. ClusterFaults.Scripted, .. ClusterFaults.Separate]),
    };

    private ClusterPlan AddSites(ClusterPlan plan) => IsCalm(plan) ? plan : SiteFaults.AddTo(plan, profile, draw);

    /// <summary>With one pair in each chunk, a snapshot has many places at which it can break off.</summary>
    private ClusterPlan AddOptions(ClusterPlan plan) => plan with
    {
        SnapshotChunkBytes = draw("separate.chunks", 6) == 1 ? 1 : plan.SnapshotChunkBytes,
        HasSmallTables = draw("separate.small-tables", 4) == 1,
        SharesConnections = draw("separate.shared-connections", 4) == 1,
    };

    /// <summary>
    /// A quarter of the runs have half of these limits. The clients fit, or one would starve. Half-open connections exceed that limit,
    /// until they time out.
    /// </summary>
    private ClusterPlan AddLimits(ClusterPlan plan)
    {
        if (IsCalm(plan) || draw("limits", 4) != 1)
        {
            return plan;
        }

        int connections = (plan.Clients * (plan.SharesConnections ? 2 : 1)) + (plan.Changes.Count > 0 ? 2 : 0)
            + (plan.EvictsSessions ? 1 : 0);
        return plan with
        {
            Limits = new LimitPlan(
                Low("inbox", 1, 4), Low("outbox", 1, 4096), Low("pipelined", 1, 2), Low("clients", connections, 1), Low("handshakes", 1, 3),
                (plan.ElectionTimeout * 2) + TimeSpan.FromMilliseconds(draw("limits.idle", 10_000))),
        };

        int Low(string name, int least, int spread) => draw($"limits.{name}", 2) * (least + draw($"limits.{name}.value", spread));
    }

    private ClusterPlan AddMoves(ClusterPlan plan) =>
        plan with { NodesMove = !IsCalm(plan) && plan is { Finding: null, Changes.Count: 0 } && draw("separate.moves", 3) == 1 };

    /// <summary>In one run in twenty, the leader's state hangs and everything else is well: then the leader has no reason to go.</summary>
    private ClusterPlan StallState(ClusterPlan plan)
    {
        TimeSpan at = plan.ElectionTimeout * 6;
        TimeSpan duration = plan.ElectionTimeout * (StallElectionTimeoutsMin + draw("state-stalls.duration", StallElectionTimeoutsSpread));
        duration = duration < StallMax ? duration : StallMax;
        List<PlannedManeuver> maneuvers = [new(at, ManeuverKind.StateStalls, duration)];
        TimeSpan end = at + duration + plan.ElectionTimeout;
        if (draw("state-stalls.stop", 3) != 0)
        {
            maneuvers.Add(new PlannedManeuver(end, ManeuverKind.LeaderStopsWhileStateStalls, AbsenceTime));
            end += AbsenceTime + (plan.ElectionTimeout * 4);
        }

        return plan with
        {
            SafetyTime = plan.SafetyTime > end ? plan.SafetyTime : end,
            LateJoinAt = TimeSpan.Zero,

            // No fault slows the clients down. Without pauses they write so much that one run can take minutes.
            ThinkTimeMax = plan.ThinkTimeMax > StallThinkTimeMin ? plan.ThinkTimeMax : StallThinkTimeMin,

            // So that the state is in tables, and most commands wait for the disk.
            FlushEntries = 8,
            ReadsFromDisk = true,
            ChancePoints = false,
            Changes = [],
            Priorities = 0,
            ClockDriftPartsPerMillionMax = 0,
            Network = new NetworkOptions { LatencyBase = plan.Network.LatencyBase },
            Disk = new DiskFaultOptions(),
            Faults = [],
            Maneuvers = maneuvers,
        };
    }

    /// <summary>Each kind to one run in six under swarm, to all under brutal and lite.</summary>
    private ClusterPlan AddFaults(ClusterPlan plan)
    {
        var added = new List<PlannedFault>();
        foreach (MachineFaultKind kind in IsCalm(plan) ? [] : ClusterFaults.Separate)
        {
            if (profile is Profiles.Brutal or Profiles.Lite || draw($"separate.{ClusterFaults.All.KeyOf(kind)}", 6) == 0)
            {
                AddLines(plan, kind, added);
            }
        }

        return added.Count == 0 ? plan : plan with { Faults = [.. plan.Faults.Concat(added).OrderBy(static fault => fault.At)] };
    }

    /// <summary>
    /// In a quarter of the runs connects resolve names; in a sixth each, a connection that is disposed while it is read from is reset,
    /// connections are mute, and a sender gives up as late as Linux does.
    /// </summary>
    private ClusterPlan AddNetwork(ClusterPlan plan)
    {
        NetworkFaultOptions faults = plan.Network.Faults with
        {
            MutePartsPerMillion = draw("network.mute", 6) == 0 ? 1 + draw("network.mute.rate", 50_000) : 0,
        };
        return plan with
        {
            Network = plan.Network with
            {
                ResolvesNames = draw("network.resolves-names", 4) == 0,
                PendingReadResets = draw("network.pending-read-resets", 6) == 0,
                Faults = draw("network.linux-retransmission", 6) == 0 ? faults.WithLinuxRetransmission() : faults,
            },
        };
    }

    private void AddLines(ClusterPlan plan, MachineFaultKind kind, List<PlannedFault> added)
    {
        string key = ClusterFaults.All.KeyOf(kind);
        for (int left = 1 + draw($"separate.{key}.lines", LinesMax); left > 0; left--)
        {
            added.Add(new PlannedFault(
                TimeSpan.FromMilliseconds(draw($"separate.{key}.at", (int)plan.SafetyTime.TotalMilliseconds)),
                kind,
                draw($"separate.{key}.target", 3) == 0 ? FaultTarget.Numbered : FaultTarget.Leader,
                draw($"separate.{key}.ordinal", 7),
                plan.ElectionTimeout * ((1 + draw($"separate.{key}.duration", DurationElectionTimeoutsMax * 10)) / 10.0),
                draw($"separate.{key}.amount", 2 * AmountMax) - AmountMax));
        }
    }

    /// <summary>
    /// In one run in three whose membership changes, nodes lose their disks. Not where nodes move: discovery refuses what a node says
    /// that has forgotten how often it has started, so nobody would learn where it is.
    /// </summary>
    private ClusterPlan AddDisks(ClusterPlan plan)
    {
        if (plan.Changes.Count == 0 || plan.Finding is not null || draw("separate.disks", 3) != 0)
        {
            return plan;
        }

        IEnumerable<PlannedChange> lost = Enumerable.Range(0, 1 + draw("separate.disks.lines", LinesMax)).Select(_ => new PlannedChange(
            TimeSpan.FromMilliseconds(draw("separate.disks.at", (int)plan.SafetyTime.TotalMilliseconds)), ChangeKind.ReplaceDisk,
            draw("separate.disks.ordinal", 840)));
        return plan with { Changes = [.. plan.Changes.Concat(lost).OrderBy(static change => change.At)] };
    }

    /// <summary>
    /// One run in six has large commands, two thirds of those nodes that hold only some of them in memory. A command must get through a
    /// healthy network in a fraction of the election time-out: no leader could replicate
    /// a larger one. The largest that there are cost a run much of its time, so they are few.
    /// </summary>
    private ClusterPlan AddSizes(ClusterPlan plan)
    {
        NetworkOptions network = plan.Network;
        double bytesPerSecond = network.WindowBytes / (2 * (network.LatencyBase + network.LatencyJitter).TotalSeconds);
        int largest = (int)Math.Min(LargeBytesMost, bytesPerSecond * plan.ElectionTimeout.TotalSeconds / 8);
        if (largest < LargeBytesLeast || draw("sizes", 6) != 0)
        {
            return plan;
        }

        int bytes = Math.Max(LargeBytesLeast, largest >> draw("sizes.scale", 8));
        int percent = Math.Clamp(LargePercentBytes / bytes, 3, 100);
        return plan with { Sizes = new SizePlan(percent, bytes, draw("sizes.small-log", 3) == 0 ? 0 : 1 + draw("sizes.log-commands", 3)) };
    }
}
