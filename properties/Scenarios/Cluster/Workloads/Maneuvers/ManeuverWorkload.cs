using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Cluster.Workloads.Maneuvers;

/// <summary>Sequences of faults that steer the cluster into known hard cases of Raft.</summary>
internal sealed class ManeuverWorkload(ClusterRun run) : Workload(run)
{
    public static WorkloadKind Kind { get; } = new(
        "maneuvers", static plan => plan.Maneuvers.Count > 0, static run => new ManeuverWorkload(run))
    {
        ForbidsFaults = static plan => plan.Maneuvers.Any(static one => one.IsHandover) ? Restrictions.TimedHandover : null,
    };

    public override void Start(TaskScope faults) =>
        faults.Run("maneuvers", new LogManeuvers(World, Run.Platform, Run.Plan, Cluster, Run.Player).PlayAsync);
}
