using SimGraph.Properties.Cluster.Faults;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Phases;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// What the presets <c>fanout</c> and <c>http</c> share: a small cluster without an operator, whose faults are the workload's.
/// </summary>
internal static class ScriptedPresets
{
    private static readonly TimeSpan ThinkTimeMax = TimeSpan.FromSeconds(1);

    /// <summary>Returns the cluster around a workload. Its one ordinary client keeps the check of linearizability on.</summary>
    public static ClusterPlan ClusterOf(
        IScriptedPlan plan, int members, int flushEntries, DiskFaultOptions disk, ServerOutage? outage) => new()
    {
        Nodes = members,
        Clients = 1,
        ThinkTimeMax = ThinkTimeMax,
        FlushEntries = flushEntries,
        SafetyTime = plan.SafetyTime,
        LivenessLimit = plan.LivenessLimit,
        StopLimit = plan.StopLimit,
        ChancePoints = plan.ChancePoints,
        Network = plan.Network,
        Disk = disk,
        Triggers = [.. plan.Triggers.Where(FaultInjector.IsSwept)],
        Outage = outage is null ? null
            : new PlannedOutage(outage.Faults, FaultTarget.Numbered, outage.Server, Operations: 2) { LeavesNoTimeToServe = true },
    };

    /// <summary>Draws faults at events and at rare sites, for any machine that the workload's script numbers.</summary>
    public static IReadOnlyList<TriggeredFault<MachineFaultKind>> DrawTriggers(
        FaultDraws faults, TimeSpan during, IReadOnlyList<string> probes) =>
    [
        .. faults.AtEvents(during, probes, FaultDraws.ScriptKinds),
        .. faults.AtRareSites(
            during,
            [FailedDiskCall, FailedDiskCall, SlowDiskCall, Crash, PowerLoss, Stop],
            [ResetConnections, Crash, Stop, Pause, CutOff]),
        .. faults.OfStarvationAtEvents(during, probes),
    ];
}
