// Draws the shape of the cluster first, then the kinds of faults that the run has (swarm testing: Groce et al., ISSTA 2012), their
// severity, and the script. A preset may replace that plan, and further workloads are added last. Every draw is keyed by its name, so a new
// option does not change the others.

using SimGraph.Properties.Cluster.Presets;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Replication;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Draws cluster plans for a profile.</summary>
public sealed class ClusterPlanner
{
    private static readonly int[] HeartbeatMilliseconds = [20, 50, 100, 100, 250, 1000];
    private static readonly int[] RequestLimitPercents = [400, 400, 100, 50];
    private static readonly int[] FlushEntries = [8, 20, 50, 200, 1000];
    private static readonly WriteAcknowledgement[] DefaultsByChance =
        [WriteAcknowledgement.Quorum, WriteAcknowledgement.Asynchronous, WriteAcknowledgement.All];
    private static readonly ChangeKind[] ChangesByChance =
    [
        ChangeKind.Grow, ChangeKind.Grow, ChangeKind.Remove, ChangeKind.RemoveLeader, ChangeKind.Replace, ChangeKind.Transfer,
        ChangeKind.Transfer,
    ];

    private readonly PlanChoices _choices;
    private readonly string _profile;
    private readonly FaultDraws _faults;

    /// <param name="choices">The source of the draws.</param>
    /// <param name="profile">One of <see cref="Profiles"/>.</param>
    public ClusterPlanner(PlanChoices choices, string profile)
    {
        Profiles.Check(profile);
        _choices = choices;
        _profile = profile;
        _faults = new FaultDraws(profile, Draw);
    }

    public ClusterPlan Draw()
    {
        ClusterPlan shape = DrawShape(_profile == Profiles.Swarm ? ShapeMix.Measured : ShapeMix.Broad);
        ClusterPlan plan = AddFinding(Complete(shape));
        if (_profile == Profiles.Performance)
        {
            return plan;
        }

        var separate = new SeparateDraws(_profile, Draw);
        Preset? preset = ClusterPresets.All.FirstOrDefault(one => Draw(one.Name, one.OneIn) == 1);
        plan = AddMistakes(separate.AddRecovery(preset?.Draw(plan, _profile, Draw) ?? separate.AddTo(plan)));
        plan = preset?.ExcludesWorkloads is { } why ? plan.Under(why) : WorkloadKinds.AddOptional(plan, _choices, _profile);
        return WorkloadKinds.FaultsForbiddenBy(plan) is null ? plan : plan with { Faults = [], Triggers = [] };
    }

    /// <summary>Draws a plan without discovery or moving nodes. The caller changes its shape before the faults are drawn.</summary>
    public ClusterPlan Draw(Func<ClusterPlan, ClusterPlan> reshape)
    {
        ArgumentNullException.ThrowIfNull(reshape);
        return Complete(reshape(DrawShape(ShapeMix.Broad)));
    }

    private ClusterPlan Complete(ClusterPlan shape) =>
        _profile == Profiles.Performance ? shape with { LateJoinAt = TimeSpan.Zero } : AddFaults(AddRenewal(AddOperator(shape)));

    private ClusterPlan AddMistakes(ClusterPlan plan) =>
        plan with { Changes = [.. plan.Changes.Select(change => change with { IsMistaken = Draw("operator.mistake", 3) == 1 })] };

    private ClusterPlan DrawShape(ShapeMix mix)
    {
        int nodes = mix.Nodes[Draw("nodes", mix.Nodes.Length)];
        TimeSpan heartbeat = TimeSpan.FromMilliseconds(HeartbeatMilliseconds[Draw("heartbeat", HeartbeatMilliseconds.Length)]);
        int clients = mix.Clients[Draw("clients", mix.Clients.Length)];
        bool isShort = mix.PrefersShortRuns && Draw("short", 5) == 1;
        int spread = isShort ? 5_000 : _profile == Profiles.Brutal ? 57_000 : 27_000;
        TimeSpan safety = TimeSpan.FromMilliseconds(3_000 + Draw("safety-time", spread));
        return new ClusterPlan
        {
            Nodes = nodes,
            Clients = clients,
            SafetyTime = safety,
            HeartbeatInterval = heartbeat,
            ElectionTimeout = heartbeat * (3 + Draw("election-timeout", 8)),
            FlushEntries = FlushEntries[Draw("snapshot-entries", FlushEntries.Length)],
            ThinkTimeMax = TimeSpan.FromMilliseconds(Draw("think-time", mix.RestlessOneIn) == 0 ? 0 : 20 + Draw("think-time-length", 480)),
            OperationLimit = TimeSpan.FromSeconds(2 + Draw("operation-limit", 20)),
            RequestLimitPercent = RequestLimitPercents[Draw("request-limit", RequestLimitPercents.Length)],
            ReadPercent = Draw("reads", 70),
            Readers = clients > 1 && Draw("readers", 2) == 0 ? 1 + Draw("readers.count", clients - 1) : 0,
            Counters = 1 + Draw("counters", 3),
            LateJoinAt = nodes > 2 && Draw("late-join", 4) == 0 ? safety * 0.6 : TimeSpan.Zero,
            Network = new NetworkOptions { LatencyBase = TimeSpan.FromMicroseconds(50 + Draw("latency", 5_000)) },
        };
    }

    /// <summary>Adds an operator to half of the runs. Priorities, leases and small snapshot chunks are drawn independently.</summary>
    private ClusterPlan AddOperator(ClusterPlan plan)
    {
        var changes = new List<PlannedChange>();
        if (Draw("operator", 2) == 0)
        {
            int pauseMax = 500 + Draw("operator.pause-max", 8_000);
            for (double at = Draw("operator.first", 3_000); at < plan.SafetyTime.TotalMilliseconds; at += 1
                + Draw("operator.pause", pauseMax))
            {
                ChangeKind kind = ChangesByChance[Draw("operator.kind", ChangesByChance.Length)];
                changes.Add(new PlannedChange(TimeSpan.FromMilliseconds(at), kind, Draw("operator.ordinal", 840)));
            }
        }

        bool leases = Draw("leases", 2) == 0;
        return plan.Under(Restrictions.LeaseClocks, leases) with
        {
            Changes = changes,
            Spares = changes.Count == 0 ? 0 : 2 + Draw("operator.spares", 2),
            Priorities = Draw("priorities", 3) == 0 ? Draw("priorities.of-nodes", 1 << 20) : 0,

            // Machines drift by 100,000 parts per million at most, in either direction: the fastest clock runs 1.1 / 0.9 times as fast as
            // the slowest.
            LeaseDriftBoundPartsPerMillion = leases ? 250_000 : -1,
            LeaseReadPercent = leases ? 50 : 0,
            Acknowledgements = DrawAcknowledgements(),
            SnapshotChunkBytes = Draw("small-chunks", 2) == 0 ? 200 + Draw("small-chunks.bytes", 2_000) : plan.SnapshotChunkBytes,
        };
    }

    /// <summary>
    /// In half of the runs, some writes request more or less than a quorum. Only a share of them waits for all members, because a destroyed
    /// member would otherwise block every write.
    /// </summary>
    private AcknowledgementPlan? DrawAcknowledgements() => Draw("acknowledgements", 2) == 0
        ? new AcknowledgementPlan(
            DefaultsByChance[Draw("acknowledgements.default", DefaultsByChance.Length)],
            TimeSpan.FromMilliseconds(50 + Draw("acknowledgements.all-limit", 4_000)),
            Draw("acknowledgements.by-default", 30),
            Draw("acknowledgements.asynchronous", 40),
            Draw("acknowledgements.all", 20))
        : null;

    /// <summary>
    /// In half of the runs, connections reach their age limit. In half of those, the clients leave the renewal to the nodes.
    /// </summary>
    private ClusterPlan AddRenewal(ClusterPlan plan)
    {
        if (Draw("connection-age", 2) != 0)
        {
            return plan;
        }

        TimeSpan age = plan.HeartbeatInterval + TimeSpan.FromMilliseconds(200 + Draw("connection-age.milliseconds", 10_000));
        return plan with
        {
            ConnectionAgeLimit = age,
            ConnectionRenewalLimit = TimeSpan.FromMilliseconds(100 + Draw("connection-age.renewal", 5_000)),
            ClientConnectionAgeLimit = Draw("connection-age.clients", 2) == 0 ? age / 2 : plan.ClientConnectionAgeLimit,
        };
    }

    /// <summary>In a quarter of the runs, nodes use discovery and may restart at other addresses.</summary>
    private ClusterPlan AddFinding(ClusterPlan plan) => _profile != Profiles.Performance && Draw("finding", 4) == 0
        ? plan with { Finding = new FindingPlan(Draw("finding.by-number", 2) == 0, Draw("finding.move", 3) * 50) }
        : plan;

    private ClusterPlan AddFaults(ClusterPlan plan)
    {
        List<PlannedManeuver> maneuvers = DrawManeuvers(plan);
        if (maneuvers.Count == 0 && _faults.Enabled("stops-while-writing"))
        {
            return AddFaults(
                plan, DrawManeuvers(plan, [ManeuverKind.FollowerStopsWhileItWrites]),
                Draw("stops-while-writing.calm", 2) == 0 ? [] : DrawScript(plan));
        }

        // A random fault usually aborts a maneuver, so half of the runs with maneuvers have no other scripted faults.
        bool isCalm = maneuvers.Count > 0 && Draw("maneuvers.calm", 2) == 0;
        return AddFaults(plan, maneuvers, isCalm ? [] : DrawScript(plan));
    }

    private ClusterPlan AddFaults(ClusterPlan plan, List<PlannedManeuver> maneuvers, List<PlannedFault> script) => plan with
    {
        ChancePoints = _faults.Enabled("chance-points"),
        ClockOffsetMax = TimeSpan.FromSeconds(_faults.Enabled("clock-offset") ? Draw("clock-offset-length", 100_000) : 0),
        ClockDriftPartsPerMillionMax = _faults.Enabled("clock-drift") ? 1 + Draw("clock-drift-rate", 100_000) : 0,
        Network =
            plan.Network with { Faults = _faults.OfNetwork(),
            WindowBytes = Draw("small-window", 4) == 0 ? 1_024 + Draw("small-window.bytes", 4_096) : plan.Network.WindowBytes },
        Disk = _faults.OfClusterDisk(),
        Faults = script,
        Maneuvers = maneuvers,
        AppendBytesMax = Draw("small-appends", 3) == 0 ? 1 + Draw("small-appends.bytes", 500) : plan.AppendBytesMax,
    };

    private List<PlannedFault> DrawScript(ClusterPlan plan) => _faults.OfScript(
        ClusterFaults.Scripted, ClusterFaults.All.KeyOf, new(First: 200..2_200, PauseMax: 1_000..7_000, DurationMax: 200..10_200),
        plan.SafetyTime,
        (at, kind, duration) => new PlannedFault(
            at, kind, _faults.Pick("script.target", [FaultTarget.Numbered, FaultTarget.Follower, FaultTarget.Leader, FaultTarget.Leader]),
            Draw("script.ordinal", 7), duration(), Draw("script.amount", 200_000) - 100_000));

    private List<PlannedManeuver> DrawManeuvers(ClusterPlan plan)
    {
        ManeuverKind[] kinds = plan.LeaseReadPercent == 0
            ? [ManeuverKind.FormerLeaderReturns, ManeuverKind.LeadersAlternate, ManeuverKind.SlowLeaderStays]
            : [ManeuverKind.FormerLeaderReturns, ManeuverKind.LeadersAlternate];
        return _faults.Enabled("maneuvers") ? DrawManeuvers(plan, kinds) : [];
    }

    private List<PlannedManeuver> DrawManeuvers(ClusterPlan plan, ManeuverKind[] kinds)
    {
        var maneuvers = new List<PlannedManeuver>();
        for (double at = 1_000 + Draw("maneuver.first", 4_000); at < plan.SafetyTime.TotalMilliseconds; at += 500
            + Draw("maneuver.pause", 4_000))
        {
            maneuvers.Add(new PlannedManeuver(
                TimeSpan.FromMilliseconds(at),
                kinds[Draw("maneuver.kind", kinds.Length)],
                plan.ElectionTimeout * (2 + Draw("maneuver.duration", 5))));
        }

        return maneuvers;
    }

    private int Draw(string option, int bound) => _choices.Draw(option, bound);
}
