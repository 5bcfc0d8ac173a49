using SimGraph.Properties.Cluster;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Backup;

/// <summary>A preset of the cluster with backups: at most three nodes, and no operator.</summary>
public sealed class BackupScenario : WorldScenario<BackupPlan>, IProtocolSource
{
    public override string Name => "backup";

    public override string Description =>
        "backups of a cluster under the faults of the cluster scenario, on a disk that fails, restored to random indexes and compared";

    public override IReadOnlyList<string> RequiredProbes => ["backup.gap", "backup.taken-while-writing"];

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    protected override WorldOptions Configure(WorldOptions options, BackupPlan plan) => ClusterScenario.WorldOf(options, plan.Cluster);

    protected override Task PlayAsync(World world, IPlatform harness, BackupPlan plan) =>
        new ClusterRun(world, harness, plan.Cluster with { Backup = plan }).RunAsync();

    protected override BackupPlan Draw(PlanChoices choices, string profile) => new BackupPlanner(choices, profile).Draw();
}
