using System.Collections.Immutable;
using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Properties.Cluster.Workloads.Damage;
using SimGraph.Properties.Cluster.Workloads.GraphCommands;
using SimGraph.Properties.Cluster.Workloads.Maneuvers;
using SimGraph.Properties.Cluster.Workloads.Operator;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Http;
using SimGraph.Replication;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>The list of all workloads, and the rules by which they share a cluster.</summary>
internal static class WorkloadKinds
{
    /// <summary>
    /// One run in this many has optional workloads, each with a probability of one half. With independent draws, pairs would be rare or
    /// most runs would be expensive. Such a run costs as much as eight others, so these runs take about a third of the time.
    /// </summary>
    private const int OptionalOneIn = 16;

    /// <summary>A run creates and calls its workloads in this order.</summary>
    public static ImmutableArray<WorkloadKind> All { get; } =
    [
        ClientsWorkload.Kind, ManeuverWorkload.Kind, OperatorWorkload.Kind, DamageWorkload.Kind, GraphCommandWorkload.Kind,
        ReplicaWorkload.Kind, BackupWorkload.Kind, HttpWorkload.Kind,
    ];

    public static IEnumerable<WorkloadKind> Of(ClusterPlan plan) =>
        All.Where(kind => kind.IsIn(plan) || All.Any(other => other.Requires == kind && other.IsIn(plan)));

    /// <summary>Why no plan has both workloads; null if one may.</summary>
    public static string? WhyExcluded(WorkloadKind first, WorkloadKind second) =>
        first.Excludes.Where(one => one.Other == second).Concat(second.Excludes.Where(one => one.Other == first))
            .Select(static one => one.Reason).FirstOrDefault();

    public static IEnumerable<MachineFaultKind> IntolerableIn(ClusterPlan plan) => Of(plan).SelectMany(kind => kind.Intolerable(plan));

    public static int ClientsIn(ClusterPlan plan) => Of(plan).Sum(kind => kind.Clients(plan));

    /// <summary>Draws which further workloads a finished plan gets, and adds them.</summary>
    public static ClusterPlan AddOptional(ClusterPlan plan, PlanChoices choices, string profile)
    {
        foreach (WorkloadKind kind in choices.Draw("workloads", OptionalOneIn) == 1 ? All : [])
        {
            bool isPossible = !kind.IsIn(plan) && !All.Any(other => other.IsIn(plan) && WhyExcluded(kind, other) is not null);
            if (isPossible && kind.AddTo is { } add && choices.Draw($"workloads.{kind.Name}", 2) == 1)
            {
                plan = MakeRoom(add(plan, choices, profile), kind);
            }
        }

        return plan;
    }

    /// <summary>Removes the faults that a workload of the plan cannot tolerate.</summary>
    public static ClusterPlan WithoutIntolerable(ClusterPlan plan) => IntolerableIn(plan).ToHashSet() is { Count: > 0 } kinds
        ? plan.Under(Restrictions.TimedHandover) with
        {
            Faults = [.. plan.Faults.Where(fault => !kinds.Contains(fault.Kind))],
            Triggers = [.. plan.Triggers.Where(fault => !kinds.Contains(fault.Kind))],
        }
        : plan;

    /// <summary>Raises the low limits of a plan by what a workload needs, and replaces a default that it cannot tolerate.</summary>
    private static ClusterPlan MakeRoom(ClusterPlan plan, WorkloadKind kind) => plan with
    {
        Limits = plan.Limits is { ClientConnections: > 0 } limits
            ? limits with { ClientConnections = limits.ClientConnections + kind.Clients(plan) } : plan.Limits,
        Sizes = plan.Sizes is { } sizes && sizes.RequestBytesMax < kind.CommandBytes ? sizes with { LogCommands = 0 } : plan.Sizes,
        Acknowledgements = plan.Acknowledgements is { } levels && kind.IntolerableDefaults.Contains(levels.Default)
            ? levels with { Default = WriteAcknowledgement.Quorum } : plan.Acknowledgements,
        Network = plan.CommandBytesMax < kind.CommandBytes
            ? plan.Network with { WindowBytes = new NetworkOptions().WindowBytes } : plan.Network,
    };
}
