using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Backup;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties.Backup;

/// <summary>A preset of the cluster with backups.</summary>
public sealed class BackupScenario : ClusterScenario
{
    public override string Name => "backup";

    public override string Description =>
        "backups of a cluster under the faults of the cluster scenario, on a disk that fails, restored to random indexes and compared";

    public override IReadOnlyList<string> RequiredProbes => ["backup.gap", "backup.taken-while-writing"];

    public override long RunsForProbes => CampaignReport.DefaultRunsForProbes;

    private protected override ClusterPlan Draw(ClusterPlanner planner) => new BackupPlanner(planner).Draw();
}
