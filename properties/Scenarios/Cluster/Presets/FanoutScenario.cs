using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Replicas;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties.Fanout;

/// <summary>A preset of the cluster with read replicas and forwarded writes, whose faults aim at those.</summary>
public sealed class FanoutScenario : ClusterScenario
{
    public override string Name => "fanout";

    public override string Description =>
        "1 to 3 members publish over ZeroMQ to 1 to 3 read replicas and take forwarded writes, under network and machine faults";

    public override IReadOnlyList<string> RequiredProbes => FanoutProbes.Required;

    public override long RunsForProbes => CampaignReport.DefaultRunsForProbes;

    private protected override ClusterPlan Draw(ClusterPlanner planner) => new FanoutPlanner(planner).Draw();
}
