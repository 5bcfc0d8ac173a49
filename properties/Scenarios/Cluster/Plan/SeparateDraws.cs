using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>
/// Adds options and faults after the rest of the plan is drawn. Each has draws of its own, so a new one does not change the rest of a
/// seed's plan.
/// </summary>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
/// <param name="draw">Returns a number from 0 up to, but excluding, the bound for a named draw.</param>
internal sealed class SeparateDraws(string profile, Func<string, int, int> draw)
{
    private const int LinesMax = 3;
    private const int DurationElectionTimeoutsMax = 12;
    private const int AmountMax = 100_000;
    private const int LargeBytesMin = 4 * 1024;
    private const int LargeBytesMax = (1024 - 4) * 1024;
    private const int LargePercentBytes = 4 * 1024 * 1024;

    /// <summary>Completes a plan that no preset has replaced. A later step may depend on an earlier one.</summary>
    public ClusterPlan AddTo(ClusterPlan plan)
    {
        Func<ClusterPlan, ClusterPlan>[] steps =
            [AddFaults, AddNetwork, AddSizes, AddDisks, AddTriggers, AddSites, AddMoves, AddOptions, AddLimits, AddUsage];
        return steps.Aggregate(plan, static (before, step) => step(before));
    }

    /// <summary>A third of the runs have each load. A third of those without an outage must recover with a bare quorum.</summary>
    public ClusterPlan AddRecovery(ClusterPlan plan) => plan with
    {
        Outage = plan.Outage ?? (draw("bare-quorum", 3) == 1 ? PlannedOutage.DrawBareQuorum(draw) : null),
        RecoveryLoad = plan.RecoveryLoad == RecoveryLoad.Clients ? (RecoveryLoad)draw("recovery-load", 3) : plan.RecoveryLoad,
    };

    /// <summary>Adds starvations to the other faults of a plan.</summary>
    public ClusterPlan AddStarvation(ClusterPlan plan)
    {
        var faults = new FaultDraws(profile, draw);
        List<MachineFault> script = faults.OfStarvation(plan.SafetyTime, ClusterPlan.NodesMax);
        IEnumerable<PlannedFault> lines = script.Select(static fault => new PlannedFault(
            fault.At, MachineFaultKind.Starve, fault.Machine < 2 ? FaultTarget.Leader : FaultTarget.Numbered, fault.Machine,
            fault.Duration, fault.Other));
        return plan with
        {
            Faults = [.. plan.Faults.Concat(lines).OrderBy(static fault => fault.At)],
            Triggers = [.. plan.Triggers, .. faults.OfStarvationAtEvents(plan.SafetyTime, ClusterProbes.OfNodes)],
            ReadsFromDisk = plan.ReadsFromDisk || script.Count > 0,
        };
    }

    /// <summary>Whether the run has maneuvers and no other faults. No faults are added to such a run.</summary>
    private static bool IsCalm(ClusterPlan plan) => plan.Maneuvers.Count > 0 && plan.Faults.Count == 0;

    private ClusterPlan AddTriggers(ClusterPlan plan) => IsCalm(plan) ? plan : plan with
    {
        Triggers = new FaultDraws(profile, draw)
            .AtEvents(plan.SafetyTime, ClusterProbes.OfNodes, [.. ClusterFaults.Scripted, .. ClusterFaults.Separate]),
    };

    private ClusterPlan AddSites(ClusterPlan plan) =>
        IsCalm(plan) ? plan : SiteFaults.AddTo(AddStarvation(plan), profile, draw);

    private ClusterPlan AddUsage(ClusterPlan plan)
    {
        bool evicts = plan.Faults.Count > 0 && draw("sessions.evicted", 10) == 1;
        return new UsageDraws(draw).AddTo(plan.Under(Restrictions.WorkableLimits, evicts) with { EvictsSessions = evicts });
    }

    /// <summary>With one key in each chunk, a snapshot transfer can be interrupted at many points.</summary>
    public ClusterPlan AddOptions(ClusterPlan plan) => plan with
    {
        SnapshotChunkBytes = draw("separate.chunks", 6) == 1 ? 1 : plan.SnapshotChunkBytes,
        HasSmallTables = draw("separate.small-tables", 4) == 1,
        SharesConnections = draw("separate.shared-connections", 4) == 1,
    };

    /// <summary>
    /// A quarter of the runs have low limits, each with a probability of one half. The connection limit admits all clients, so that none
    /// starves. Half-open connections still exceed it until they time out.
    /// </summary>
    private ClusterPlan AddLimits(ClusterPlan plan)
    {
        if (IsCalm(plan) || draw("limits", 4) != 1)
        {
            return plan;
        }

        int connections = (plan.Clients * (plan.SharesConnections ? 2 : 1)) + (plan.Changes.Count > 0 ? 2 : 0)
            + (plan.EvictsSessions ? 1 : 0);
        var limits = new LimitPlan(
            Low("inbox", 1, 4), Low("outbox", 1, 4096), Low("pipelined", 1, 2), Low("clients", connections, 1), Low("handshakes", 1, 3),
            (plan.ElectionTimeout * 2) + TimeSpan.FromMilliseconds(draw("limits.idle", 10_000)));
        return plan.Under(Restrictions.WorkableLimits, limits.ClientConnections > 0) with { Limits = limits };

        int Low(string name, int least, int spread) => draw($"limits.{name}", 2) * (least + draw($"limits.{name}.value", spread));
    }

    /// <summary>A node that the operator has added has no list of members from which it could learn their new addresses.</summary>
    private ClusterPlan AddMoves(ClusterPlan plan) => IsCalm(plan) || plan.Finding is not null || draw("separate.moves", 3) != 1 ? plan
        : plan.Changes.Count > 0 ? plan.Under(Restrictions.KnownAddresses) : plan with { NodesMove = true };

    /// <summary>Adds each kind to one run in six under swarm, and to all runs under brutal and lite.</summary>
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
    /// A quarter of the runs resolve names. A sixth each have resets on disposal during a read, mute connections, and the long
    /// retransmission timeout of Linux.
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

    /// <summary>Nodes lose their disks in a third of the runs with membership changes.</summary>
    private ClusterPlan AddDisks(ClusterPlan plan)
    {
        if (plan.Changes.Count == 0 || draw("separate.disks", 3) != 0)
        {
            return plan;
        }

        IEnumerable<PlannedChange> lost = Enumerable.Range(0, 1 + draw("separate.disks.lines", LinesMax)).Select(_ => new PlannedChange(
            TimeSpan.FromMilliseconds(draw("separate.disks.at", (int)plan.SafetyTime.TotalMilliseconds)), ChangeKind.ReplaceDisk,
            draw("separate.disks.ordinal", 840)));
        return plan with { Changes = [.. plan.Changes.Concat(lost).OrderBy(static change => change.At)] };
    }

    /// <summary>
    /// One run in six has large commands, and in two thirds of those, nodes hold only a few of them in memory. The largest commands
    /// are slow to simulate, so they are rare.
    /// </summary>
    private ClusterPlan AddSizes(ClusterPlan plan)
    {
        int largest = (int)Math.Min(LargeBytesMax, plan.CommandBytesMax);
        bool isDrawn = draw("sizes", 6) == 0;
        plan = plan.Under(Restrictions.NetworkCapacity, isDrawn && largest < LargeBytesMax);
        if (!isDrawn || largest < LargeBytesMin)
        {
            return plan;
        }

        int bytes = Math.Max(LargeBytesMin, largest >> draw("sizes.scale", 8));
        int percent = Math.Clamp(LargePercentBytes / bytes, 3, 100);
        return plan with { Sizes = new SizePlan(percent, bytes, draw("sizes.small-log", 3) == 0 ? 0 : 1 + draw("sizes.log-commands", 3)) };
    }
}
