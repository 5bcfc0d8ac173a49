using SimGraph.Properties.Cluster;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Http;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties.Http;

/// <summary>A preset of the cluster whose members serve HTTP to clients that disconnect early and read slowly.</summary>
public sealed class HttpScenario : ClusterScenario
{
    public override string Name => "http";

    public override string Description =>
        "1 to 3 members answer HTTP to clients that hang up and read slowly, under network and machine faults; an error's claim about a "
            + "write must be true";

    public override IReadOnlyList<string> RequiredProbes => HttpPlanner.Probes;

    public override long RunsForProbes => CampaignReport.DefaultRunsForProbes;

    private protected override ClusterPlan Draw(ClusterPlanner planner) => new HttpPlanner(planner).Draw();
}
