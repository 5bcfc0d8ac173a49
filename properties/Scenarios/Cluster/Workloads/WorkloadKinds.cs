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
    public static Exemption? WhyExcluded(WorkloadKind first, WorkloadKind second) =>
        first.Excludes.Where(one => one.Other == second).Concat(second.Excludes.Where(one => one.Other == first))
            .Select(static one => one.Restriction).FirstOrDefault();

    public static Exemption? FaultsForbiddenBy(ClusterPlan plan) =>
        Of(plan).Select(kind => kind.ForbidsFaults(plan)).FirstOrDefault(static why => why is not null);

    public static int ClientsIn(ClusterPlan plan) => Of(plan).Sum(kind => kind.Clients(plan));

    /// <summary>Draws which further workloads a finished plan gets, and adds them.</summary>
    public static ClusterPlan AddOptional(ClusterPlan plan, PlanChoices choices, string profile)
    {
        foreach (WorkloadKind kind in choices.Draw("workloads", OptionalOneIn) == 1 ? All : [])
        {
            if (!kind.IsIn(plan) && kind.AddTo is { } add && choices.Draw($"workloads.{kind.Name}", 2) == 1)
            {
                Exemption? excluded = All.Where(other => other.IsIn(plan)).Select(other => WhyExcluded(kind, other))
                    .FirstOrDefault(static why => why is not null);
                plan = excluded is null ? MakeRoom(add(plan, choices, profile), kind) : plan.Under(excluded);
            }
        }

        return plan;
    }

    /// <summary>Raises the low limits of a plan by what a workload needs, and replaces a default that it cannot tolerate.</summary>
    private static ClusterPlan MakeRoom(ClusterPlan plan, WorkloadKind kind)
    {
        if (plan.Limits is { ClientConnections: > 0 } limits)
        {
            plan = plan with { Limits = limits with { ClientConnections = limits.ClientConnections + kind.Clients(plan) } };
        }

        if (plan.Sizes is { LogCommands: > 0 } sizes && sizes.RequestBytesMax < kind.CommandBytes)
        {
            plan = plan.Under(Restrictions.WorkableLimits) with { Sizes = sizes with { LogCommands = 0 } };
        }

        if (plan.Acknowledgements is { } levels && kind.IntolerableDefaults.Contains(levels.Default))
        {
            Exemption why = levels.Default == WriteAcknowledgement.All ? Restrictions.AcknowledgeAll : Restrictions.OutcomeNeeded;
            plan = plan.Under(why) with { Acknowledgements = levels with { Default = WriteAcknowledgement.Quorum } };
        }

        return plan.CommandBytesMax >= kind.CommandBytes ? plan
            : plan.Under(Restrictions.NetworkCapacity) with
            {
                Network = plan.Network with { WindowBytes = new NetworkOptions().WindowBytes },
            };
    }
}
