using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Backup;

/// <summary>
/// Backs up a cluster under load and faults to a faulty disk, restores the backups to arbitrary indexes, and compares them with the
/// cluster's state at those indexes.
/// </summary>
public sealed class BackupScenario : WorldScenario<BackupPlan>, IProtocolSource
{
    public override string Name => "backup";

    public override string Description =>
        "backups of a cluster under the faults of the cluster scenario, on a disk that fails, restored to random indexes and compared";

    public override IReadOnlyList<string> RequiredProbes => ["backup.gap", "backup.taken-while-writing"];

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    protected override WorldOptions Configure(WorldOptions options, BackupPlan plan) => options with
    {
        Network = plan.Cluster.Network,
        ChancePoints = plan.Cluster.ChancePoints,
        TracksTasks = TaskTracking.IsOn(options.Seed),
    };

    protected override Task PlayAsync(World world, IPlatform harness, BackupPlan plan) => new BackupRun(world, harness, plan).RunAsync();

    protected override BackupPlan Draw(PlanChoices choices, string profile) => new BackupPlanner(choices, profile).Draw();
}
