using SimGraph.Properties.Backup;

namespace SimGraph.Properties.Cluster.Plan;

public sealed partial record ClusterPlan
{
    /// <summary>Backups and restores; null for none. What their plan says about the cluster itself is ignored here.</summary>
    public BackupPlan? Backup { get; init; }
}
