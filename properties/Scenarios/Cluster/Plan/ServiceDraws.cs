using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Messaging;
using SimGraph.Simulation.Network;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>What the workloads with servers and clients of their own share: a small cluster for them, and faults of any machine.</summary>
/// <param name="planner">The planner of the run.</param>
/// <param name="workload">The prefix of the draws.</param>
internal sealed class ServiceDraws(ClusterPlanner planner, string workload)
{
    /// <summary>A bound for ordinals that selects evenly among up to eight machines, and nearly so among more.</summary>
    public const int AnyMachine = 840;

    /// <summary>The components of a member stop before its node, each within a limit of its own.</summary>
    public static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(20);

    private const int FullDisks = 4;

    private FaultDraws Faults => new(planner.Profile, Draw);

    /// <summary>A cluster without faults. Its one ordinary client keeps the check of linearizability on.</summary>
    public static ClusterPlan Small { get; } = new()
    {
        Clients = new() { Count = 1, ThinkTimeMax = TimeSpan.FromSeconds(1) },
        StopLimit = StopLimit,
        LivenessLimit = TimeSpan.FromMinutes(5),
    };

    /// <summary>Options with so little memory that a few commands fill it while the disk is full, and a short wait for room.</summary>
    public static PlannedOption[] TightTree(int stallPercent) =>
    [
        new("Tree.MemtableBytes", 20), new("Tree.ImmutableMemtablesMax", 0), new("Tree.StallLimit", stallPercent),
        new("Tree.RetryDelay", stallPercent + 16),
    ];

    public int Draw(string option, int bound) => planner.Draw($"{workload}.{option}", bound);

    public T Pick<T>(string option, IReadOnlyList<T> values) => values[Draw(option, values.Count)];

    public ClusterPlan DrawCluster() => Small with
    {
        Nodes = 1 + Draw("members", 3),
        SafetyTime = TimeSpan.FromMilliseconds(4_000 + Draw("safety-time", 7_000 * planner.Depth)),
        FlushEntries = Pick("flush-entries", [200, 8, 20, 50, 5000]),
        Network = new NetworkOptions
        {
            LatencyBase = TimeSpan.FromMicroseconds(50 + Draw("latency", 5_000)),
            WindowBytes = Pick("window", [65536, 65536, 1024, 4096, 16384]),
        },
    };

    /// <summary>
    /// Adds all faults of such a cluster. A crash hides what an earlier fault has leaked, so some runs have only the triggered faults.
    /// </summary>
    /// <param name="plan">The plan.</param>
    /// <param name="programs">How many of the workload's machines the script reaches.</param>
    /// <param name="probes">The workload's probes.</param>
    public ClusterPlan AddFaults(ClusterPlan plan, int programs, IReadOnlyList<string> probes)
    {
        plan = AddTriggers(plan, probes) with
        {
            ChancePoints = Faults.Enabled("chance-points"),
            Outage = plan.Nodes > 2 && Draw("outage", 3) == 1 ? PlannedOutage.DrawWithoutPauses(Draw) : null,
        };
        return planner.Profile == Profiles.Swarm && Draw("triggers-alone", 5) == 1 ? plan : AddScript(plan, plan.Nodes + programs) with
        {
            Network = AddFaults(plan.Network),
            Disk = Draw("disk-errors", 3) == 1 ? DiskFailures.Draw(Faults) with { Flush = plan.Disk.Flush, Read = plan.Disk.Read }
                : plan.Disk,
        };
    }

    /// <summary>Adds faults of any machine to a cluster that has its own, unless those could hide a defect.</summary>
    public ClusterPlan AddFaultsToShared(ClusterPlan plan, IReadOnlyList<string> probes) =>
        (plan.IsQuiet ? plan : AddTriggers(AddScript(plan, AnyMachine), probes)) with { StopLimit = StopLimit };

    /// <summary>Makes writes to the trees of the first machines wait for room, sometimes for longer than they may.</summary>
    public ClusterPlan AddFullDisks(ClusterPlan plan, int machines, int stallPercent) => plan.With(
        Enumerable.Range(0, FullDisks).Select(_ => new PlannedFault(
            TimeSpan.FromMilliseconds(Draw("stalls.at", (int)plan.SafetyTime.TotalMilliseconds)), DiskFull, FaultTarget.AnyMachine,
            Draw("stalls.machine", machines), TimeSpan.FromMilliseconds(Draw("stalls.duration", 4_000)), 0)))
        with { Options = TightTree(stallPercent) };

    private ClusterPlan AddScript(ClusterPlan plan, int machines) => plan.With(Faults.OfMachines(plan.SafetyTime, machines)
        .Select(static one => new PlannedFault(one.At, one.Kind, FaultTarget.AnyMachine, one.Machine, one.Duration, one.Other)));

    private ClusterPlan AddTriggers(ClusterPlan plan, IReadOnlyList<string> probes) => plan.With(
    [
        .. Faults.AtEvents(plan.SafetyTime, probes, FaultDraws.ScriptKinds),
        .. Faults.AtRareSites(
            plan.SafetyTime,
            [FailedDiskCall, FailedDiskCall, SlowDiskCall, Crash, PowerLoss, Stop],
            [ResetConnections, Crash, Stop, Pause, CutOff]),
        .. Faults.OfStarvationAtEvents(plan.SafetyTime, probes),
    ]);

    /// <summary>In some runs, connections and message sockets have the same quirks as those of Linux and NetMQ.</summary>
    private NetworkOptions AddFaults(NetworkOptions network)
    {
        NetworkFaultOptions faults = Faults.OfNetwork();
        return Draw("linux", 4) != 3 ? network with { Faults = faults } : network with
        {
            Faults = faults.WithLinuxRetransmission() with { MutePartsPerMillion = Faults.Rate("network.mute", 50_000) },
            PendingReadResets = true,
            Messaging = MessagingOptions.Faithful,
        };
    }
}
