using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Backup;
using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Properties.Cluster.Workloads.Damage;
using SimGraph.Properties.Cluster.Workloads.GraphCommands;
using SimGraph.Properties.Cluster.Workloads.Http;
using SimGraph.Properties.Cluster.Workloads.Operator;
using SimGraph.Properties.Cluster.Workloads.Replicas;
using SimGraph.Replication;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>The list of all workloads, and the rules by which they share a cluster.</summary>
internal static class WorkloadKinds
{
    /// <summary>
    /// One run in this many has optional workloads, each with a probability of one half. With independent draws, pairs would be rare or
    /// most runs would be expensive. Such a run costs as much as eight others, so these runs take about a third of the time.
    /// </summary>
    public const int OptionalOneIn = 24;

    /// <summary>These workloads make the state large. With a round trip for each key, one backup would take minutes.</summary>
    private const int ChunkBytesMin = 200;

    /// <summary>
    /// A run creates and calls its workloads in this order. So damage is repaired first, the others catch up while the ordinary clients
    /// still write, and those must be served before the operator completes its changes.
    /// </summary>
    public static ImmutableArray<WorkloadKind> All { get; } =
    [
        DamageWorkload.Kind, ReplicaWorkload.Kind, HttpWorkload.Kind, BackupWorkload.Kind, GraphCommandWorkload.Kind,
        LinearizabilityWorkload.Kind, OperatorWorkload.Kind,
    ];

    public static IEnumerable<WorkloadKind> Of(ClusterPlan plan) => All.Where(kind => kind.IsIn(plan));

    public static int ClientsIn(ClusterPlan plan) => Of(plan).Sum(kind => kind.Clients(plan));

    /// <summary>Draws which further workloads a finished plan gets, and adds them.</summary>
    public static ClusterPlan AddOptional(ClusterPlan plan, ClusterPlanner planner) =>
        All.Where(kind => kind.AddTo is not null && planner.Draw($"workloads.{kind.Name}", 2) == 1)
            .Aggregate(plan, (before, kind) => MakeRoom(kind.AddTo!(before, planner), kind));

    /// <summary>Raises the low limits of a plan by what a workload needs, and replaces a default that it cannot tolerate.</summary>
    public static ClusterPlan MakeRoom(ClusterPlan plan, WorkloadKind kind)
    {
        plan = plan.Admitting(kind.Clients(plan)).Under(Restrictions.NetworkCapacity, plan.SnapshotChunkBytes < ChunkBytesMin) with
        {
            SnapshotChunkBytes = Math.Max(plan.SnapshotChunkBytes, ChunkBytesMin),
        };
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
