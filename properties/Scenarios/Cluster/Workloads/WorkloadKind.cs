using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication;
using SimGraph.Replication.Node;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>What the planner and the run must know about a workload. <see cref="WorkloadKinds"/> lists them.</summary>
/// <param name="Name">Identifies the workload in draws and counters.</param>
/// <param name="IsIn">Whether a plan has the workload.</param>
/// <param name="Create">Creates its part of a run.</param>
internal sealed record WorkloadKind(string Name, Func<ClusterPlan, bool> IsIn, Func<ClusterRun, Workload> Create)
{
    /// <summary>Adds the workload to a finished plan. Null if it is drawn together with the cluster's own faults.</summary>
    public Func<ClusterPlan, ClusterPlanner, ClusterPlan>? AddTo { get; init; }

    /// <summary>The clients that it adds. Each takes a session and a connection, so low limits of those must leave room for it.</summary>
    public Func<ClusterPlan, int> Clients { get; init; } = static _ => 0;

    /// <summary>The size of its largest command, which the members must accept and the network must carry in time.</summary>
    public int CommandBytes { get; init; }

    /// <summary>The members' default acknowledgements under which its clients, which name no level, cannot be judged.</summary>
    public IReadOnlyList<WriteAcknowledgement> IntolerableDefaults { get; init; } = [];

    /// <summary>Changes the options of each member.</summary>
    public Func<ClusterPlan, ReplicaOptions, ReplicaOptions> ConfigureMember { get; init; } = static (_, options) => options;
}
