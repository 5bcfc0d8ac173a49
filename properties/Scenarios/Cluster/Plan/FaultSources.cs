// A later election or restart often repairs the damage of a fault before a check sees it, and a random fault usually aborts a maneuver or
// a series of changes. So each run has one main source of faults, and draws how likely each of the others is: in half of the runs, no other
// source is active.

using System.Collections.Immutable;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Draws the faults of a cluster from sources that can be combined freely.</summary>
internal sealed class FaultSources(ClusterPlanner planner)
{
    private const int AmountMax = 100_000;
    private const int Interruptions = 5;
    private const int SlowCalls = 10;
    private const int InstallationSteps = 3;
    private const int InstallationFaults = 2;
    private const int WritersMin = 2;

    /// <summary>With so few entries between flushes, most of a state is in tables, and a node that lags needs a snapshot.</summary>
    private const int FewEntries = 4;
    private const int ManyEntries = 1_000;

    private static readonly ImmutableArray<int> OtherSourcesPercents = [0, 0, 0, 15, 30, 60];
    private static readonly ImmutableArray<FaultTarget> Targets =
        [FaultTarget.Numbered, FaultTarget.Follower, FaultTarget.Leader, FaultTarget.Leader];

    /// <summary>Faults that change the role or the state of a lagging node: they hit that node, or the leader.</summary>
    private static readonly ImmutableArray<(MachineFaultKind Kind, bool HitsLeader)> SecondFaults =
    [
        (CutFromPeers, false), (CutFromPeers, false), (CutFromPeers, false), (Stop, false), (StopOnHungDisk, false),
        (Crash, true), (Crash, true), (Stop, true), (Stop, true), (CutFromPeers, true),
    ];

    private static readonly ImmutableArray<(string Probe, MachineFaultKind Kind, int SkipMax)> SnapshotSteps =
    [
        ("raft.snapshot-needed", ResetConnections, 3), ("repl.snapshot-send.step", ResetConnections, 12),
        ("repl.snapshot-send.step", Crash, 12), ("repl.snapshot-send.step", Stop, 12),
        ("repl.snapshot-receive.step", Crash, 12), ("repl.snapshot-receive.step", Stop, 12),
    ];

    private readonly FaultDraws _faults = new(planner.Profile, planner.Draw);

    /// <summary>The weight says how often a source is the main one. Some sources need a cluster that survives the loss of a node.</summary>
    private (string Name, int Weight, int NodesMin, Func<ClusterPlan, ClusterPlan> AddTo)[] All =>
    [
        ("script", 4, 1, AddScript),
        ("network", 1, 1, AddNetwork),
        ("disk", 1, 1, AddDisk),
        ("events", 3, 1, AddTriggers),
        ("lags", 5, 1, AddLags),
        ("slow-calls", 2, 1, AddSlowCalls),
        ("catch-ups", 3, 3, AddCatchUps),
        ("maneuvers", 6, 3, AddManeuvers),
        ("operator", 5, 1, new ChangeDraws(planner).AddTo),
        ("damage", 2, 3, AddDamage),
    ];

    public ClusterPlan AddTo(ClusterPlan plan)
    {
        var sources = Array.FindAll(All, source => source.NodesMin <= plan.Nodes);
        string main = planner.Pick("source", [.. sources.SelectMany(static source => Enumerable.Repeat(source.Name, source.Weight))]);
        int percent = planner.Profile == Profiles.Swarm ? planner.Pick("sources", OtherSourcesPercents) : 75;
        return sources.Where(source => source.Name == main || planner.Draw($"source.{source.Name}", 100) < PercentOf(source.Name))
            .Aggregate(AddDelays(AddChance(plan)), static (before, source) => source.AddTo(before));

        // Only the operator asks a former leader about the members, and it makes changes that such a leader misses.
        int PercentOf(string source) => (main, source) is ("maneuvers", "operator") ? Math.Max(percent, 40) : percent;
    }

    public ClusterPlan AddOrdinary(ClusterPlan plan) => AddDisk(AddNetwork(AddScript(AddChance(plan))));

    /// <summary>Draws faults between the steps with which a node replaces its state by a snapshot.</summary>
    public static IEnumerable<TriggeredFault<MachineFaultKind>> DrawAtInstallation(Func<string, int, int> draw) =>
        Enumerable.Range(0, InstallationFaults).Select(_ => new TriggeredFault<MachineFaultKind>(
            From: TimeSpan.Zero, "lsm.replace.step", draw("installation.step", InstallationSteps), Machine: 0,
            draw("installation.kind", 3) switch { 0 => Crash, 1 => PowerLoss, _ => FailedDiskCall }, Argument: 0, Duration: TimeSpan.Zero));

    /// <summary>
    /// A node that lags or has lost its office does harm only if writes go on, and a client that does not wait for them looks at it.
    /// </summary>
    private static ClusterPlan WithWritersAndReader(ClusterPlan plan)
    {
        int added = Math.Max(0, WritersMin + 1 - plan.Clients.Count);
        int count = plan.Clients.Count + added;
        return plan.Admitting(2 * added) with
        {
            Clients = plan.Clients with
            {
                Count = count, Readers = Math.Clamp(plan.Clients.Readers, 1, count - WritersMin), ReadPercent = 0,
            },
        };
    }

    /// <summary>These cause no election and no restart, so they hide nothing.</summary>
    private ClusterPlan AddChance(ClusterPlan plan) => plan with
    {
        ChancePoints = _faults.Enabled("chance-points"),
        ClockOffsetMax = TimeSpan.FromSeconds(_faults.Enabled("clock-offset") ? planner.Draw("clock-offset-length", 100_000) : 0),
        ClockDriftPartsPerMillionMax = _faults.Enabled("clock-drift") ? 1 + planner.Draw("clock-drift-rate", 100_000) : 0,
    };

    /// <summary>
    /// In a third of the runs, the first followers are far away, and disks stall briefly. That causes no election either, but lets other
    /// work overtake a commit.
    /// </summary>
    private ClusterPlan AddDelays(ClusterPlan plan) => planner.Draw("delays", 3) != 1 ? plan : plan
        .With(Enumerable.Range(0, plan.Nodes - 1).Select(follower => new PlannedFault(
            plan.ElectionTimeout * 3, Clog, FaultTarget.Follower, follower, plan.SafetyTime, (int)plan.FaultPace.TotalMilliseconds / 12)))
        with { Disk = plan.Disk with { StallPartsPerMillion = 30_000, StallTimeMax = plan.FaultPace / 4 } };

    public ClusterPlan AddNetwork(ClusterPlan plan)
    {
        NetworkFaultOptions faults = _faults.OfNetwork() with { MutePartsPerMillion = _faults.Rate("network.mute", 50_000) };
        return plan with
        {
            Network = plan.Network with
            {
                Faults = planner.Draw("network.linux-retransmission", 4) == 1 ? faults.WithLinuxRetransmission() : faults,
            },
        };
    }

    private ClusterPlan AddDisk(ClusterPlan plan) => plan with { Disk = _faults.OfClusterDisk() };

    private ClusterPlan AddScript(ClusterPlan plan)
    {
        int pace = (int)plan.FaultPace.TotalMilliseconds;
        List<PlannedFault> script = _faults.OfScript(
            ClusterFaults.Scripted, static kind => kind.ToString(),
            new(First: (pace / 2)..(4 * pace), PauseMax: pace..(6 * pace), DurationMax: (pace / 2)..(12 * pace)) { PauseMin = 1 },
            plan.SafetyTime,
            (at, kind, duration) => new PlannedFault(
                at, kind, planner.Pick("script.target", Targets), planner.Draw("script.ordinal", ClusterPlan.NodesMax), duration(),
                planner.Draw("script.amount", 2 * AmountMax) - AmountMax));
        return plan.With(script.Concat(_faults.OfStarvation(plan.SafetyTime, ClusterPlan.NodesMax).Select(static one => new PlannedFault(
            one.At, Starve, one.Machine < 2 ? FaultTarget.Leader : FaultTarget.Numbered, one.Machine, one.Duration, one.Other))));
    }

    /// <summary>Faults at rare sites may wait for a node that joins late, or the other nodes would use them up.</summary>
    private ClusterPlan AddTriggers(ClusterPlan plan)
    {
        IEnumerable<TriggeredFault<MachineFaultKind>> atSites = _faults.AtRareSites(
            plan.SafetyTime,
            [FailedDiskCall, SlowDiskCall, Crash, PowerLoss, Stop],
            [ResetConnections, ResetConnections, Crash, Stop, CutFromPeers]);
        return plan.With(
        [
            .. _faults.AtEvents(plan.SafetyTime, ClusterProbes.OfNodes, ClusterFaults.Scripted),
            .. _faults.OfStarvationAtEvents(plan.SafetyTime, ClusterProbes.OfNodes),
            .. atSites.Select(fault => plan.LateJoinAt > fault.From ? fault with { From = plan.LateJoinAt } : fault),
        ]);
    }

    /// <summary>
    /// Adds long starvations, one after the other, and a second fault within each. A state in memory never waits, so it could not lag.
    /// </summary>
    private ClusterPlan AddLags(ClusterPlan plan)
    {
        var lines = new List<PlannedFault>();
        for (TimeSpan at = plan.ElectionTimeout * 3; at < plan.SafetyTime;)
        {
            TimeSpan duration = (plan.ElectionTimeout * 4) + (plan.FaultPace * planner.Draw("lag.duration", 5));
            FaultTarget target = planner.Draw("lag.leader", 4) == 0 ? FaultTarget.Leader : FaultTarget.Follower;
            var lag = new PlannedFault(
                at, Starve, target, planner.Draw("lag.ordinal", ClusterPlan.NodesMax), duration, _faults.OfStarvedWork());
            (MachineFaultKind kind, bool hitsLeader) = planner.Pick("lag.second", SecondFaults);

            // Any follower may become the next leader, so all of them lag.
            int lagging = hitsLeader && target == FaultTarget.Follower ? Math.Max(1, plan.Nodes - 1) : 1;
            lines.AddRange(Enumerable.Range(lag.Ordinal, lagging).Select(ordinal => lag with { Ordinal = ordinal }));
            lines.Add(new PlannedFault(
                at + (duration * (10 + planner.Draw("lag.second.at", 20)) / 100), kind, hitsLeader ? FaultTarget.Leader : target,
                lag.Ordinal, duration * (20 + planner.Draw("lag.second.duration", 40)) / 100, planner.Draw("lag.second.amount", 60_000)));
            at += duration + plan.ElectionTimeout;
        }

        return WithWritersAndReader(plan).With(lines) with { ReadsFromDisk = true, FlushEntries = FewEntries };
    }

    /// <summary>Holds back single operations after one kind of disk call, while flushes and compactions continue around them.</summary>
    private ClusterPlan AddSlowCalls(ClusterPlan plan)
    {
        string call = planner.Pick("slow-calls.call", ["read", "read", "read", "write", "flush", "file"]);
        return plan.With(Enumerable.Range(1, SlowCalls).Select(turn => new TriggeredFault<MachineFaultKind>(
            plan.SafetyTime * turn / (SlowCalls + 1), call, Skip: 0, Machine: 0, Starve, (int)StarvationTarget.Operation,
            plan.SafetyTime * (1 + planner.Draw("slow-calls.duration", 4)) / 12)))
            with { ReadsFromDisk = true, FlushEntries = FewEntries };
    }

    /// <summary>
    /// Makes a follower fall behind, and injects faults while it catches up. A run repeats two kinds of them, so that in many runs the
    /// follower stays up and keeps what the interrupted transfers have left.
    /// </summary>
    private ClusterPlan AddCatchUps(ClusterPlan plan)
    {
        var steps = new[] { planner.Pick("catch-ups.step", SnapshotSteps), planner.Pick("catch-ups.step", SnapshotSteps) };
        return WithWritersAndReader(plan with { FlushEntries = FewEntries, SnapshotChunkBytes = 1 })
            .With([new PlannedFault(plan.ElectionTimeout * 3, Crash, FaultTarget.Follower, 0, plan.SafetyTime / 4, 0)])
            .With(planner.Draw("catch-ups.installation", 2) == 1 ? DrawAtInstallation(planner.Draw) : [])
            .With(Enumerable.Range(0, Interruptions).Select(_ =>
            {
                (string probe, MachineFaultKind kind, int skipMax) = planner.Pick("catch-up.step", steps);
                return new TriggeredFault<MachineFaultKind>(
                    From: TimeSpan.Zero, probe, planner.Draw("catch-up.skip", skipMax), Machine: 0, kind, Argument: 0,
                    plan.FaultPace * planner.Draw("catch-up.duration", 300) / 100);
            }));
    }

    /// <summary>A clock that crawls exceeds the drift bound of leases, so such a run has none.</summary>
    private ClusterPlan AddManeuvers(ClusterPlan plan)
    {
        ManeuverKind[] kinds =
        [
            ManeuverKind.FormerLeaderReturns, ManeuverKind.LeadersAlternate, ManeuverKind.FollowerStopsWhileItWrites,
            ManeuverKind.LeaderMissesTwoTerms, ManeuverKind.LeaderMissesTwoTerms,
            ManeuverKind.SlowLeaderStays, ManeuverKind.SlowLeaderStays,
        ];
        kinds = [planner.Pick("maneuvers.kind", kinds), planner.Pick("maneuvers.kind", kinds)];
        var maneuvers = new List<PlannedManeuver>();
        for (TimeSpan at = plan.ElectionTimeout * 3; at < plan.SafetyTime; at += plan.FaultPace * (1 + planner.Draw("maneuver.pause", 6)))
        {
            maneuvers.Add(new(at, planner.Pick("maneuver.kind", kinds), plan.ElectionTimeout * (2 + planner.Draw("maneuver.duration", 5))));
        }

        // Only a state in memory is applied within the turn in which the former leader handles its queue.
        int flushEntries = kinds.Contains(ManeuverKind.LeaderMissesTwoTerms) ? ManyEntries : plan.FlushEntries;
        plan = WithWritersAndReader(plan) with { Maneuvers = maneuvers, FlushEntries = flushEntries };
        return kinds.Contains(ManeuverKind.SlowLeaderStays)
            ? plan with { LeaseDriftBoundPartsPerMillion = -1, Clients = plan.Clients with { LeaseReadPercent = 0 } } : plan;
    }

    private ClusterPlan AddDamage(ClusterPlan plan) => plan.Operator.Changes.Count > 0 ? plan.Under(Restrictions.LastCopy)
        : plan.Admitting(ChangeDraws.Connections) with { Damage = PlannedDamage.Draw(planner.Draw) };
}
